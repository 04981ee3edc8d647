package dev.weir.engine.write.maintenance;

import dev.weir.engine.write.StagedWork;
import dev.weir.engine.write.Staging;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.io.CloseableIterable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what processes that were killed have left: files in the making, and data files beside a
 * table's that no snapshot names. Only files of a journal are looked at, so that nothing of another
 * writer is ever touched. Not thread-safe.
 */
public final class OrphanSweep {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanSweep.class);

  private final ObjectStore store;
  private final Catalog catalog;
  private final SupportsNamespaces namespaces;

  /**
   * @param catalog with the right to see every table: a table that it does not show has no files
   */
  public OrphanSweep(ObjectStore store, Catalog catalog, SupportsNamespaces namespaces) {
    this.store = store;
    this.catalog = catalog;
    this.namespaces = namespaces;
  }

  /**
   * @param root staging folder of the node
   * @param ageMillis younger work is left alone: a commit of it may still be under way elsewhere
   * @return how many data files were removed
   */
  public int sweep(Path root, long ageMillis) throws IOException {
    int removed = 0;
    for (Path writer : Staging.abandoned(root)) {
      boolean all = true;
      try (Stream<Path> works = Files.list(writer)) {
        for (Path work : works.filter(Files::isDirectory).toList()) {
          if (isYoung(work, ageMillis)) {
            all = false;
          } else {
            try {
              removed += remove(StagedWork.journalled(work));
              Staging.deleteFolder(work);
            } catch (RuntimeException unreadable) {
              // A table that cannot be read may have the files: they stay for a later start.
              LOG.warn("sweep.postponed work=" + work, unreadable);
              all = false;
            }
          }
        }
      }
      if (all) {
        Staging.deleteFolder(writer);
      }
    }
    return removed;
  }

  private static boolean isYoung(Path work, long ageMillis) throws IOException {
    Path journal = work.resolve(StagedWork.JOURNAL);
    return Files.exists(journal)
        && System.currentTimeMillis() - Files.getLastModifiedTime(journal).toMillis() < ageMillis;
  }

  private int remove(List<String> journalled) throws IOException {
    Set<String> orphans = new HashSet<>();
    for (String each : journalled) {
      String key = each.contains("://") ? keyOf(each) : each;
      if (key != null && store.head(key).isPresent()) {
        orphans.add(key);
      }
    }
    if (!orphans.isEmpty()) {
      List<Table> tables = new ArrayList<>();
      List<LocationGuard> guards = new ArrayList<>();
      addTables(Namespace.empty(), tables, guards);
      for (Table table : tables) {
        LocationGuard guard = LocationGuard.inStore(table.name(), table.location(), store);
        if (guard != null && orphans.stream().anyMatch(guard::holds)) {
          guards.add(guard);
          keepNamed(table, orphans);
        }
      }
      orphans.removeIf(key -> guards.stream().noneMatch(guard -> guard.holds(key)));
      store.delete(orphans);
    }
    return orphans.size();
  }

  /** Null for what is elsewhere, as are the journals of older versions in a moved folder. */
  private @Nullable String keyOf(String location) {
    try {
      return store.keyOf(location);
    } catch (IllegalArgumentException elsewhere) {
      return null;
    }
  }

  /**
   * Looks at all files that a snapshot has, not at those that it added: when another tool has
   * expired the one that added a file, later ones still have it.
   */
  private void keepNamed(Table table, Set<String> orphans) throws IOException {
    Set<String> seen = new HashSet<>();
    for (Snapshot snapshot : table.snapshots()) {
      for (ManifestFile manifest : snapshot.dataManifests(table.io())) {
        if (seen.add(manifest.path())) {
          try (CloseableIterable<String> files =
              ManifestFiles.readPaths(manifest, table.io(), table.specs())) {
            files.forEach(file -> orphans.remove(keyOf(file)));
          }
        }
      }
    }
  }

  /**
   * @param guards receives those of the namespaces, which hold the files of uncommitted tables
   */
  private void addTables(Namespace parent, List<Table> tables, List<LocationGuard> guards) {
    for (Namespace namespace : namespaces.listNamespaces(parent)) {
      Optional.ofNullable(namespaces.loadNamespaceMetadata(namespace).get("location"))
          .map(location -> LocationGuard.inStore(namespace + ".*", location, store))
          .ifPresent(guards::add);
      for (TableIdentifier name : catalog.listTables(namespace)) {
        try {
          tables.add(catalog.loadTable(name));
        } catch (NoSuchTableException dropped) {
          continue;
        }
      }
      addTables(namespace, tables, guards);
    }
  }
}
