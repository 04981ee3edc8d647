package dev.weir.meta.catalog;

import dev.weir.storage.iceberg.TableFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the locations of tables and views: the directory must be under the tenant's root, and
 * the files must be inside that directory. Otherwise a client could make the meta service write, or
 * the query engine read, another owner's files.
 */
final class LocationRule {
  static final List<String> PATH_PROPERTIES =
      List.of(
          "write.data.path",
          "write.metadata.path",
          "write.object-storage.path",
          "write.folder-storage.path");

  private LocationRule() {}

  /**
   * Checks the locations of a table and of its snapshots' manifest lists. The manifest lists need
   * checking because the committing client chooses their locations.
   *
   * @throws BadRequestException if a location is not allowed
   */
  static void check(String root, TableMetadata table) {
    check(root, table.location(), table.properties());
    for (Snapshot snapshot : table.snapshots()) {
      if (snapshot.manifestListLocation() != null) {
        require(root, "manifest list", snapshot.manifestListLocation());
      }
    }
  }

  /**
   * Checks a location and the path properties.
   *
   * @throws BadRequestException if {@code location} is outside the root, or a path in {@code
   *     properties} is outside the location
   */
  static void check(String root, String location, Map<String, String> properties) {
    require(root, "location", location);
    for (String property : PATH_PROPERTIES) {
      String path = properties.get(property);
      if (path != null) {
        require(location, property, path);
      }
    }
  }

  /**
   * Refuses a commit that imports files from outside the table's location, after which no query
   * could read the table. Engines set a name mapping when they import files, so commits to other
   * tables are spared the reading of manifests. Readers enforce the rule for every table.
   *
   * @param base null for a new table
   * @throws BadRequestException if a new snapshot adds such a file
   */
  static void checkImports(
      String root, @Nullable TableMetadata base, TableMetadata next, FileIO io) {
    if (!next.properties().containsKey(TableProperties.DEFAULT_NAME_MAPPING)) {
      return;
    }
    // The client chose the location, which confines the following reads.
    check(root, next);
    for (Snapshot snapshot : next.snapshots()) {
      if (base != null && base.snapshot(snapshot.snapshotId()) != null) {
        continue;
      }
      if (snapshot.manifestListLocation() != null) {
        require(next.location(), "manifest list", snapshot.manifestListLocation());
      }
      for (ManifestFile manifest : snapshot.dataManifests(io)) {
        if (manifest.hasAddedFiles()
            && Objects.equals(manifest.snapshotId(), snapshot.snapshotId())) {
          checkFiles(next, manifest, io);
        }
      }
    }
  }

  private static void checkFiles(TableMetadata table, ManifestFile manifest, FileIO io) {
    require(table.location(), "manifest", manifest.path());
    try (CloseableIterable<String> files =
        ManifestFiles.readPaths(manifest, io, table.specsById())) {
      files.forEach(file -> require(table.location(), "data file", file));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void require(String root, String description, String location) {
    if (!TableFolder.contains(root, location)) {
      throw new BadRequestException(
          "The %s must be under %s, not %s. To query existing data in place, create a Connection of type Iceberg or Bucket",
          description, root, location);
    }
  }
}
