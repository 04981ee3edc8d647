package dev.weir.storage.iceberg;

import java.util.List;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.CommitFailedException;

/**
 * A commit's requirement that it replaces one particular metadata file. The requirements of the
 * Iceberg REST protocol cover snapshots but not properties, so a commit that depends on properties
 * names its base in {@link #PROPERTY}, and Weir's catalog verifies it. Stateless.
 */
public final class CommitBase {
  /** The table property that a commit sets to {@link #of} its base. */
  public static final String PROPERTY = "weir.commit-base";

  private CommitBase() {}

  /** Returns the name of the metadata's file, which is unique among the table's versions. */
  public static String of(TableMetadata base) {
    String location = base.metadataFileLocation();
    return location.substring(location.lastIndexOf('/') + 1);
  }

  /**
   * Checks updates that are about to be applied to {@code base}.
   *
   * @throws CommitFailedException if they were prepared for other metadata
   */
  public static void validate(TableMetadata base, List<MetadataUpdate> updates) {
    for (MetadataUpdate update : updates) {
      if (update instanceof MetadataUpdate.SetProperties set
          && set.updated().containsKey(PROPERTY)
          && !set.updated().get(PROPERTY).equals(of(base))) {
        throw new CommitFailedException(
            "Requirement failed: the table has changed since %s", set.updated().get(PROPERTY));
      }
    }
  }
}
