package dev.weir.meta.catalog;

import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.StreamDirectory;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.PartitionStatisticsFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StatisticsFile;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;

/**
 * Lists all files that tables and views reference, for backups. A missing metadata file or manifest
 * is still listed, but the files that only it references cannot be found and are omitted.
 * Stateless.
 */
public final class ReferencedFiles {
  private static final int PAGE = 1_000;

  private ReferencedFiles() {}

  /** Returns all tables and views of a tenant in the given state. */
  public static List<RelationRecord> relations(StateView state, String tenant) {
    List<RelationRecord> relations = new ArrayList<>();
    byte[] after = {};
    List<StateView.Entry> page;
    do {
      page = state.scan(StateKeys.relations(tenant), after, PAGE);
      page.forEach(entry -> relations.add(CatalogRecords.relationOf(entry)));
      after = page.isEmpty() ? after : page.getLast().key();
    } while (page.size() == PAGE);
    return relations;
  }

  /**
   * Returns the locations of all files of the given tables and views, across all snapshots. A file
   * outside its table's directory is neither read nor returned.
   *
   * @param backlogs the names of the objects with unapplied rows, by table UUID
   * @param foreign called with the table's location for each such file
   */
  public static Set<String> of(
      List<RelationRecord> relations,
      Map<String, List<String>> backlogs,
      FileIO io,
      Consumer<String> foreign) {
    Set<String> files = new LinkedHashSet<>();
    for (RelationRecord relation : relations) {
      files.add(relation.getMetadataLocation());
      if (!relation.getView()) {
        try {
          TableMetadata table = TableMetadataParser.read(io, relation.getMetadataLocation());
          LocationGuard guard = new LocationGuard(table.location(), table.location());
          GuardedFiles own = new GuardedFiles(guard, files, foreign);
          for (String name : backlogs.getOrDefault(relation.getUuid(), List.of())) {
            own.add(StreamDirectory.of(table.location()) + name);
          }
          StreamStateFiles.locations(table).forEach(own::add);
          addFiles(table, io, own);
        } catch (NotFoundException missing) {
          continue;
        }
      }
    }
    return files;
  }

  private record GuardedFiles(LocationGuard guard, Set<String> files, Consumer<String> foreign) {
    /**
     * Adds a file to the result. Returns false if the file was already added or is outside the
     * table's directory.
     */
    boolean add(String file) {
      if (!guard.contains(file)) {
        foreign.accept(guard.table());
        return false;
      }
      return files.add(file);
    }
  }

  private static void addFiles(TableMetadata table, FileIO io, GuardedFiles files) {
    table.statisticsFiles().stream().map(StatisticsFile::path).forEach(files::add);
    table.partitionStatisticsFiles().stream()
        .map(PartitionStatisticsFile::path)
        .forEach(files::add);
    for (Snapshot snapshot : table.snapshots()) {
      String list = snapshot.manifestListLocation();
      if (list != null && !files.add(list)) {
        continue;
      }
      try {
        for (ManifestFile manifest : snapshot.allManifests(io)) {
          if (files.add(manifest.path())) {
            addFiles(manifest, table, io, files);
          }
        }
      } catch (NotFoundException missing) {
        continue;
      }
    }
  }

  private static void addFiles(
      ManifestFile manifest, TableMetadata table, FileIO io, GuardedFiles files) {
    try {
      MetadataFiles.forEachLiveFile(manifest, table, io, files::add);
    } catch (NotFoundException | IllegalArgumentException missingOrOutsideOfStore) {
      // Skip the contents of this manifest. The manifest itself is in the result, so the caller
      // will notice that it is missing or outside the object store.
      return;
    }
  }
}
