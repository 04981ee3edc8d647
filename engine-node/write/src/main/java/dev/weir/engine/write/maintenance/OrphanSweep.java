package dev.weir.engine.write.maintenance;

import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.StagingArea;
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
 * Cleans up after killed processes: deletes their staging files, and the data files they put in the
 * object store but never committed. Only files listed in those processes' journals are considered,
 * so files of other writers are never touched. Not thread-safe.
 */
public final class OrphanSweep {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanSweep.class);

  private final ObjectStore store;
  private final Catalog catalog;
  private final SupportsNamespaces namespaces;

  /**
   * @param catalog must be able to see every table, because files of an invisible table count as
   *     unreferenced
   */
  public OrphanSweep(ObjectStore store, Catalog catalog, SupportsNamespaces namespaces) {
    this.store = store;
    this.catalog = catalog;
    this.namespaces = namespaces;
  }

  /**
   * Deletes the files of unfinished writes of processes that have exited.
   *
   * @param root the node's staging directory
   * @param ageMillis the minimum age of a write to clean up; the catalog may still be committing a
   *     newer one
   * @return the number of data files removed
   */
  public int sweep(Path root, long ageMillis) throws IOException {
    int removed = 0;
    for (Path writer : StagingArea.abandoned(root)) {
      boolean all = true;
      for (Path work : FileTrees.list(writer).stream().filter(Files::isDirectory).toList()) {
        if (isRecent(work, ageMillis)) {
          all = false;
        } else {
          try {
            removed += remove(StagedWork.readJournal(work));
            FileTrees.delete(work);
          } catch (RuntimeException unreadable) {
            // A table that cannot be read right now may reference these files, so leave them
            // until the next server start.
            LOG.warn(
                "cannot clean up the files of an unfinished write; retrying at the next "
                    + "start: work="
                    + work,
                unreadable);
            all = false;
          }
        }
      }
      if (all) {
        FileTrees.delete(writer);
      }
    }
    return removed;
  }

  private static boolean isRecent(Path work, long ageMillis) throws IOException {
    Path journal = work.resolve(StagedWork.JOURNAL);
    return Files.exists(journal)
        && System.currentTimeMillis() - Files.getLastModifiedTime(journal).toMillis() < ageMillis;
  }

  private int remove(List<String> journaled) throws IOException {
    Set<String> orphans = new HashSet<>();
    for (String each : journaled) {
      String key = each.contains("://") ? keyOf(each) : each;
      if (key != null && store.head(key).isPresent() && !mayBeStaged(key)) {
        orphans.add(key);
      }
    }
    if (!orphans.isEmpty()) {
      List<Table> tables = new ArrayList<>();
      List<LocationGuard> guards = new ArrayList<>();
      addTables(Namespace.empty(), tables, guards);
      for (Table table : tables) {
        LocationGuard guard = LocationGuard.inStore(table.name(), table.location(), store);
        if (guard != null && orphans.stream().anyMatch(guard::contains)) {
          guards.add(guard);
          retainReferenced(table, orphans);
        }
      }
      orphans.removeIf(key -> guards.stream().noneMatch(guard -> guard.contains(key)));
      store.delete(orphans);
    }
    return orphans.size();
  }

  /**
   * Returns whether an open transaction has written to the data file's table. The killed statement
   * may then have staged the file, so it is left to VACUUM.
   */
  private boolean mayBeStaged(String key) throws IOException {
    for (int at = key.indexOf("/data/"); at >= 0; at = key.indexOf("/data/", at + 1)) {
      if (!store
          .list(key.substring(0, at) + "/metadata/" + Scopes.STAGING_FOLDER, "", 1)
          .isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the object key of a location, or null if the location is outside the store. That
   * happens if an older Weir version recorded the location before the data directory was moved.
   */
  private @Nullable String keyOf(String location) {
    try {
      return store.keyOf(location);
    } catch (IllegalArgumentException elsewhere) {
      return null;
    }
  }

  /**
   * Removes referenced files from {@code orphans}. Checks all files of each snapshot, not only
   * those it added, because another tool may have expired the snapshot that added a file.
   */
  private void retainReferenced(Table table, Set<String> orphans) throws IOException {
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
   * Adds the tables of all namespaces under {@code parent} to {@code tables}.
   *
   * @param guards receives a guard for each namespace's location, because files of tables that were
   *     never committed are stored there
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
