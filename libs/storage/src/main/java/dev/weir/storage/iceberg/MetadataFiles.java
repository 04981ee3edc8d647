package dev.weir.storage.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.task.Retries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.FileInfo;
import org.apache.iceberg.io.SupportsPrefixOperations;
import org.apache.iceberg.util.JsonUtil;

/**
 * Reads table metadata by location, also after the catalog has deleted the file. A queued query or
 * an open transaction may hold a location while any number of commits follow.
 *
 * <p>A deleted version is rebuilt from a later version, which still has its snapshots, schemas,
 * partition specs and sort orders. The {@link MetadataFileName file name} specifies which of them
 * were current. Table properties, tags and other branches are those of the later version.
 */
public final class MetadataFiles {
  /** Bounds the attempts to read a later version, which further commits may delete as well. */
  private static final RetryPolicy<Object> DELETED_SINCE_LISTING =
      Retries.on(NotFoundException.class, 10);

  private MetadataFiles() {}

  /**
   * Returns the table metadata at a location.
   *
   * @throws NotFoundException if the file is missing and no later version has its snapshot
   */
  public static TableMetadata read(FileIO io, String location) {
    try {
      return TableMetadataParser.read(io, location);
    } catch (NotFoundException missing) {
      Optional<MetadataFileName> state = MetadataFileName.parse(location);
      if (state.isEmpty() || !(io instanceof SupportsPrefixOperations store)) {
        throw missing;
      }
      return findLater(store, location)
          .filter(later -> has(later, state.get()))
          .map(later -> rewind(later, state.get(), location))
          .orElseThrow(() -> missing);
    }
  }

  /** Returns whether a version may have been rebuilt, and so have later properties. */
  public static boolean mayBeRebuilt(TableMetadata table) {
    return table.previousFiles().isEmpty();
  }

  /** Visits the locations of the live data or delete files of a manifest. */
  public static void forEachLiveFile(
      ManifestFile manifest, TableMetadata table, FileIO io, Consumer<String> action) {
    try (CloseableIterable<String> locations =
        manifest.content() == ManifestContent.DATA
            ? ManifestFiles.readPaths(manifest, io, table.specsById())
            : CloseableIterable.transform(
                ManifestFiles.readDeleteManifest(manifest, io, table.specsById()),
                DeleteFile::location)) {
      locations.forEach(action);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Returns a committed version that is later than the location's. The newest file may belong to a
   * commit that is in progress or has failed, but the version that it is based on was committed.
   */
  private static Optional<TableMetadata> findLater(SupportsPrefixOperations io, String location) {
    try {
      return Retries.get(DELETED_SINCE_LISTING, () -> readLater(io, location));
    } catch (NotFoundException deleted) {
      return Optional.empty();
    }
  }

  private static Optional<TableMetadata> readLater(SupportsPrefixOperations io, String location) {
    int version = MetadataFileName.versionOf(location);
    String directory = MetadataFileName.directoryOf(location);
    return StreamSupport.stream(io.listPrefix(directory).spliterator(), false)
        .map(FileInfo::location)
        // Subdirectories hold the uncommitted versions of open transactions.
        .filter(file -> MetadataFileName.directoryOf(file).equals(directory))
        .filter(file -> MetadataFileName.versionOf(file) > version)
        .max(Comparator.comparingInt(MetadataFileName::versionOf))
        .map(newest -> TableMetadataParser.read(io, newest).previousFiles())
        .filter(log -> !log.isEmpty())
        .map(log -> TableMetadataParser.read(io, log.getLast().file()));
  }

  private static boolean has(TableMetadata table, MetadataFileName state) {
    return (state.snapshotId() == null || table.snapshot(state.snapshotId()) != null)
        && table.schemasById().containsKey(state.schemaId())
        && table.specsById().containsKey(state.specId())
        && table.sortOrdersById().containsKey(state.sortOrderId());
  }

  /** Edits the JSON form, because Iceberg's builder would record a rollback as a new change. */
  private static TableMetadata rewind(
      TableMetadata later, MetadataFileName state, String location) {
    ObjectNode json = (ObjectNode) JsonUtil.parse(TableMetadataParser.toJson(later), node -> node);
    Set<Long> snapshots =
        later.snapshots().stream()
            .filter(snapshot -> snapshot.sequenceNumber() <= state.sequenceNumber())
            .map(Snapshot::snapshotId)
            .collect(Collectors.toSet());
    for (String field : List.of("snapshots", "snapshot-log", "refs")) {
      ((ContainerNode<?>) json.get(field))
          .removeIf(entry -> !snapshots.contains(snapshotOf(entry)));
    }
    long current = state.snapshotId() == null ? -1 : state.snapshotId();
    ArrayNode log = json.withArrayProperty("snapshot-log");
    while (!log.isEmpty() && snapshotOf(log.get(log.size() - 1)) != current) {
      log.remove(log.size() - 1);
    }
    ObjectNode refs = json.withObjectProperty("refs");
    refs.remove(SnapshotRef.MAIN_BRANCH);
    if (state.snapshotId() != null) {
      refs.putObject(SnapshotRef.MAIN_BRANCH).put("snapshot-id", current).put("type", "branch");
    }
    json.put("current-snapshot-id", current)
        .put("current-schema-id", state.schemaId())
        .put("default-spec-id", state.specId())
        .put("default-sort-order-id", state.sortOrderId())
        .put("last-sequence-number", state.sequenceNumber())
        .remove("metadata-log");
    return TableMetadataParser.fromJson(location, json);
  }

  private static long snapshotOf(JsonNode entry) {
    return entry.path("snapshot-id").asLong();
  }
}
