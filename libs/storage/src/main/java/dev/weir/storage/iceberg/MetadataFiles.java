package dev.weir.storage.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.task.Retries;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * were current. The {@link DefinitionProperties} come from another version that has the same ones,
 * and the load IDs from the {@link LoadHistory}. Other properties, tags and other branches are
 * those of the later version.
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
      try {
        return Retries.get(DELETED_SINCE_LISTING, () -> rebuild(store, location, state.get()))
            .orElseThrow(() -> missing);
      } catch (NotFoundException deleted) {
        throw missing;
      }
    }
  }

  /**
   * Returns whether a version may have been rebuilt with a later definition, because VACUUM has
   * deleted the last file with its own, or because an earlier release named its file.
   */
  public static boolean mayHaveLaterDefinition(TableMetadata table) {
    String location = table.metadataFileLocation();
    return table.previousFiles().isEmpty() && location != null && !hasDefinitionOf(location, table);
  }

  private static boolean hasDefinitionOf(String location, TableMetadata table) {
    return MetadataFileName.definitionOf(location)
        .equals(Optional.of(DefinitionProperties.digest(table.properties())));
  }

  /** Lists the metadata files in the directory of a location, by ascending version. */
  public static List<String> listVersions(SupportsPrefixOperations io, String location) {
    String directory = MetadataFileName.directoryOf(location);
    return StreamSupport.stream(io.listPrefix(directory).spliterator(), false)
        .map(FileInfo::location)
        // Subdirectories hold the uncommitted versions of open transactions.
        .filter(file -> MetadataFileName.directoryOf(file).equals(directory))
        .filter(file -> MetadataFileName.versionOf(file) >= 0)
        .sorted(Comparator.comparingInt(MetadataFileName::versionOf))
        .toList();
  }

  /**
   * Returns whether a metadata file is a readable version of a table. A table that is unknown to
   * this catalog may share the directory.
   */
  public static boolean belongsTo(TableMetadata table, String location, FileIO io) {
    try {
      return table.uuid().equals(TableMetadataParser.read(io, location).uuid());
    } catch (RuntimeException unreadable) {
      if (StorageFailures.isUnavailable(unreadable)) {
        throw unreadable;
      }
      return false;
    }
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

  private static Optional<TableMetadata> rebuild(
      SupportsPrefixOperations io, String location, MetadataFileName state) {
    List<String> files = listVersions(io, location);
    TableMetadata later = readLater(io, files, location).orElse(null);
    if (later == null || !has(later, state)) {
      return Optional.empty();
    }
    Map<String, String> properties = new HashMap<>(later.properties());
    Snapshot current = state.snapshotId() == null ? null : later.snapshot(state.snapshotId());
    LoadHistory.rewind(current, state.sequenceNumber(), properties);
    Optional<String> definition = MetadataFileName.definitionOf(location);
    if (definition.isPresent() && !hasDefinitionOf(location, later)) {
      files.reversed().stream()
          .filter(file -> MetadataFileName.definitionOf(file).equals(definition))
          .findFirst()
          .map(file -> TableMetadataParser.read(io, file))
          .ifPresent(same -> DefinitionProperties.copy(same.properties(), properties));
    }
    return Optional.of(rewind(later, state, properties, location));
  }

  /**
   * Returns a committed version that is later than the location's. The newest file may belong to a
   * commit that is in progress or has failed, but the version that it is based on was committed.
   */
  private static Optional<TableMetadata> readLater(FileIO io, List<String> files, String location) {
    return files.reversed().stream()
        .findFirst()
        .filter(newest -> MetadataFileName.versionOf(newest) > MetadataFileName.versionOf(location))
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
      TableMetadata later,
      MetadataFileName state,
      Map<String, String> properties,
      String location) {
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
    properties.forEach(json.putObject("properties")::put);
    return TableMetadataParser.fromJson(location, json);
  }

  private static long snapshotOf(JsonNode entry) {
    return entry.path("snapshot-id").asLong();
  }
}
