package dev.weir.engine.write.maintenance;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NotFoundException;
import org.jspecify.annotations.Nullable;

/**
 * Executes VACUUM: deletes the files that killed or failed writes left in the object store. It
 * needs no record of those writes, so any gateway can run it. When in doubt, a file is retained.
 * Thread-safe.
 */
public final class Vacuum {
  /**
   * Maximum number of passes over the catalog. A pass is repeated if a table was renamed or had
   * snapshots expired while it was being read.
   */
  private static final int PASSES_MAX = 5;

  private final ObjectStore store;
  private final CatalogProvider catalogs;
  private final TableAccess access;

  public Vacuum(ObjectStore store, CatalogProvider catalogs, TableAccess access) {
    this.store = store;
    this.catalogs = catalogs;
    this.access = access;
  }

  /**
   * The orphan files of one table. If the name has the form {@code ns.*}, the files belong to
   * tables in that namespace that were purged, or whose creation was never committed.
   *
   * @param skipped the reason the table was not searched; null if it was searched
   */
  public record Finding(String name, List<ObjectInfo> orphans, @Nullable String skipped) {
    /**
     * Creates a finding from at most {@code quota} files that are inside the guard's location.
     * Every file that VACUUM lists or deletes goes through this check.
     */
    private static Finding within(LocationGuard guard, List<ObjectInfo> files, int quota) {
      return new Finding(
          guard.table(),
          files.stream().filter(file -> guard.contains(file.key())).limit(quota).toList(),
          null);
    }

    public long bytes() {
      return orphans.stream().mapToLong(ObjectInfo::size).sum();
    }
  }

  /**
   * @param folder the key prefix of the table's location; null if it is outside the store
   */
  private record Location(TableIdentifier table, String uuid, @Nullable String folder) {
    boolean overlaps(String other) {
      return folder != null && (folder.startsWith(other) || other.startsWith(folder));
    }
  }

  /**
   * Finds the orphans and, unless this is a dry run, deletes them.
   *
   * @throws WeirException PERMISSION_DENIED unless the caller is an administrator;
   *     CORRUPT_DATA_FILE if any table's references cannot be read, in which case nothing is
   *     deleted
   */
  public List<Finding> run(MaintenanceCommand.Vacuum command, QueryContext context) {
    Caller caller = context.caller();
    TableAccess.requireAdmin(caller, "VACUUM");
    TableIdentifier named = command.table();
    String only =
        named == null
            ? null
            : access.require(named, RelationKind.TABLE, Privilege.DROP, context).getUuid();
    OrphanSearch search = new OrphanSearch(store, Instant.now().minus(command.retention()));
    List<Location> tables = new ArrayList<>();
    forEachTable(
        caller,
        (name, table) -> {
          TableMetadata metadata = table.operations().current();
          tables.add(new Location(name, metadata.uuid(), folderOf(metadata.location())));
        });
    List<Finding> findings = new ArrayList<>();
    for (Location table : tables) {
      if (only == null || only.equals(table.uuid())) {
        findings.add(searchTable(table, tables, search, caller, remainingQuota(findings)));
      }
    }
    if (only == null) {
      searchNamespaces(Namespace.empty(), tables, search, caller, findings);
    }
    List<Finding> confirmed = confirm(findings, caller);
    if (!command.dryRun()) {
      confirmed.forEach(this::delete);
    }
    return confirmed;
  }

  private static int remainingQuota(List<Finding> findings) {
    return OrphanSearch.ORPHANS_MAX - findings.stream().mapToInt(f -> f.orphans().size()).sum();
  }

  private Finding searchTable(
      Location table, List<Location> all, OrphanSearch search, Caller caller, int quota) {
    String folder = table.folder();
    if (folder == null) {
      return skipped(table, "its location is outside the object store");
    }
    if (all.stream().filter(other -> other.overlaps(folder)).count() > 1) {
      return skipped(table, "its location overlaps that of another table");
    }
    try {
      TableMetadata current = load(table.table(), caller).operations().current();
      if (!current.propertyAsBoolean(
          TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT)) {
        return skipped(table, "gc.enabled is false");
      }
      if (!folder.equals(folderOf(current.location()))) {
        return skipped(table, "it was replaced or moved while VACUUM was running");
      }
      LocationGuard guard = new LocationGuard(table.table().toString(), folder);
      List<ObjectInfo> orphans = new ArrayList<>(search.inTable(folder, current));
      orphans.addAll(
          new OrphanSegments(store, access.streamService())
              .find(caller.tenant(), table.table(), table.uuid(), folder, search.cutoff()));
      return Finding.within(guard, orphans, quota);
    } catch (RuntimeException failure) {
      if (failure instanceof WeirException || StorageFailures.isUnavailable(failure)) {
        throw failure;
      }
      return skipped(table, "its metadata cannot be read: " + failure.getMessage());
    }
  }

  private static Finding skipped(Location table, String reason) {
    return new Finding(table.table().toString(), List.of(), reason);
  }

  private void searchNamespaces(
      Namespace parent,
      List<Location> tables,
      OrphanSearch search,
      Caller caller,
      List<Finding> findings) {
    SupportsNamespaces namespaces = catalogs.namespaces(caller);
    for (Namespace namespace : namespaces.listNamespaces(parent)) {
      try {
        String location = namespaces.loadNamespaceMetadata(namespace).get("location");
        String folder = location == null ? null : folderOf(location);
        List<ObjectInfo> orphans =
            folder == null
                ? List.of()
                : search.inAbandonedFolders(
                    folder, other -> tables.stream().anyMatch(table -> table.overlaps(other)));
        if (folder != null && !orphans.isEmpty()) {
          LocationGuard guard = new LocationGuard(namespace + ".*", folder);
          findings.add(Finding.within(guard, orphans, remainingQuota(findings)));
        }
        searchNamespaces(namespace, tables, search, caller, findings);
      } catch (NoSuchNamespaceException dropped) {
        continue;
      }
    }
  }

  /**
   * Removes from the list of orphans every file that any table now references. This second check is
   * needed because a table may have files in another table's folder, and because commits continued
   * during the search.
   */
  private List<Finding> confirm(List<Finding> findings, Caller caller) {
    OrphanCandidates candidates =
        new OrphanCandidates(findings.stream().flatMap(f -> f.orphans().stream()).toList());
    if (!candidates.isEmpty()) {
      forEachTable(
          caller,
          (name, table) -> candidates.retainCurrent(table.operations().current(), table.io()));
    }
    Set<ObjectInfo> orphans = new HashSet<>(candidates.remaining());
    return findings.stream()
        .map(
            f ->
                new Finding(
                    f.name(), f.orphans().stream().filter(orphans::contains).toList(), f.skipped()))
        .toList();
  }

  /**
   * Visits every table, retrying if a table is renamed or has snapshots expired concurrently, so
   * that none is missed.
   */
  private void forEachTable(Caller caller, BiConsumer<TableIdentifier, BaseTable> visitor) {
    Set<String> visited = new HashSet<>();
    List<WeirException> missed = new ArrayList<>();
    RetryPolicy<Object> missedTables =
        Retries.when(WeirException.class, missed::contains).withMaxAttempts(PASSES_MAX).build();
    Retries.run(
        missedTables,
        () -> {
          missed.clear();
          for (Relation relation : access.list(caller, null).getRelationsList()) {
            TableIdentifier name = TableAccess.identifier(relation);
            String key = relation.getUuid() + " " + name;
            if (relation.getKind() != RelationKind.TABLE || visited.contains(key)) {
              continue;
            }
            try {
              BaseTable table = load(name, caller);
              if (!relation.getUuid().equals(table.operations().current().uuid())) {
                throw new NoSuchTableException("the table was replaced");
              }
              visitor.accept(name, table);
              visited.add(key);
            } catch (NoSuchTableException | NotFoundException changed) {
              missed.add(unreadable(name, changed));
            }
          }
          if (!missed.isEmpty()) {
            throw missed.getLast();
          }
        });
  }

  private static WeirException unreadable(TableIdentifier table, RuntimeException cause) {
    return new WeirException(
        ErrorCode.CORRUPT_DATA_FILE,
        "the files that " + table + " references cannot be determined: " + cause.getMessage(),
        "Nothing was deleted. Restore the missing metadata or drop the table, then try again.",
        cause);
  }

  private BaseTable load(TableIdentifier name, Caller caller) {
    OrphanCandidates.requireNotCancelled();
    return (BaseTable) catalogs.tables(caller).loadTable(name);
  }

  private @Nullable String folderOf(String location) {
    LocationGuard guard = LocationGuard.inStore(location, location, store);
    return guard == null ? null : guard.location();
  }

  private void delete(Finding finding) {
    try {
      store.delete(finding.orphans().stream().map(ObjectInfo::key).toList());
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("deleting orphan files of " + finding.name(), failure);
    }
  }
}
