package dev.weir.storage.iceberg;

import static org.apache.iceberg.TableProperties.MANIFEST_MIN_MERGE_COUNT;
import static org.apache.iceberg.TableProperties.MANIFEST_TARGET_SIZE_BYTES;

import java.util.Map;

/** The default table properties that determine when a commit merges manifests. */
public final class ManifestMerging {
  /** Every write opens all manifests, and Iceberg's default lets 100 of them accumulate. */
  public static final String MIN_COUNT = "16";

  /**
   * The retained snapshots of a thinned history are too far apart to share their unmerged
   * manifests, so these are merged sooner. The size limits what each merge rewrites.
   */
  private static final Map<String, String> THINNED =
      Map.of(
          MANIFEST_MIN_MERGE_COUNT, "4", MANIFEST_TARGET_SIZE_BYTES, Integer.toString(256 << 10));

  private ManifestMerging() {}

  /** Returns the properties that thinning sets; none if the table has its own settings. */
  public static Map<String, String> forThinnedHistory(Map<String, String> properties) {
    boolean hasDefaults =
        properties.getOrDefault(MANIFEST_MIN_MERGE_COUNT, MIN_COUNT).equals(MIN_COUNT)
            && !properties.containsKey(MANIFEST_TARGET_SIZE_BYTES);
    return hasDefaults ? THINNED : Map.of();
  }
}
