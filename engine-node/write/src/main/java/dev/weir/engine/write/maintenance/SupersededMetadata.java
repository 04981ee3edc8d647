package dev.weir.engine.write.maintenance;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.MetadataFileName;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.time.Instant;
import java.util.List;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;

/**
 * Finds the old metadata files of a table that no commit will delete, because they are no longer in
 * its metadata log. Stateless.
 */
final class SupersededMetadata {
  private SupersededMetadata() {}

  /**
   * Returns the files that precede the metadata log and were replaced before the cutoff.
   *
   * @param files the metadata files in the table's folder
   */
  static List<ObjectInfo> find(
      ObjectStore store, TableMetadata current, List<ObjectInfo> files, Instant cutoff) {
    if (current.previousFiles().isEmpty()
        || !current.propertyAsBoolean(TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, true)) {
      return List.of();
    }
    int replacedInTime =
        files.stream()
            .filter(file -> !OrphanSearch.isStaged(file))
            .filter(file -> file.modifiedEpochMillis() <= cutoff.toEpochMilli())
            .mapToInt(file -> MetadataFileName.versionOf(file.key()))
            .max()
            .orElse(0);
    int retainedFrom =
        current.previousFiles().stream()
            .mapToInt(entry -> MetadataFileName.versionOf(entry.file()))
            .reduce(MetadataFileName.versionOf(current.metadataFileLocation()), Math::min);
    return files.stream()
        .filter(
            file -> {
              int version = MetadataFileName.versionOf(file.key());
              return version >= 0 && version < Math.min(replacedInTime, retainedFrom);
            })
        .filter(file -> !OrphanSearch.isStaged(file))
        .filter(file -> belongsTo(current, file, store))
        .toList();
  }

  private static boolean belongsTo(TableMetadata table, ObjectInfo file, ObjectStore store) {
    OrphanCandidates.requireNotCancelled();
    return MetadataFiles.belongsTo(
        table, store.locationOf(file.key()), new ObjectStoreFileIO(store));
  }
}
