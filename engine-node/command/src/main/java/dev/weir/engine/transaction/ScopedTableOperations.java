package dev.weir.engine.transaction;

import dev.weir.contracts.meta.v1.Pointer;
import dev.weir.engine.write.commit.StagedAlterations;
import org.apache.iceberg.BaseMetastoreTableOperations;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/** Iceberg's table operations on a table as one scope sees it. Not thread-safe. */
final class ScopedTableOperations extends BaseMetastoreTableOperations {
  private final ScopeClient scope;
  private final StagedFiles files;
  private final TableIdentifier name;

  ScopedTableOperations(ScopeClient scope, StagedFiles files, TableIdentifier name) {
    this.scope = scope;
    this.files = files;
    this.name = name;
  }

  @Override
  protected void doRefresh() {
    Pointer found = scope.find(name, false);
    if (found != null) {
      refreshFromMetadataLocation(found.getMetadataLocation(), failure -> false, 0, files::read);
    } else if (currentMetadataLocation() != null) {
      throw new NoSuchTableException("Table does not exist: %s", name);
    } else {
      disableRefresh();
    }
  }

  /** Replaces Iceberg's implementation, which would delete the table's committed metadata files. */
  @Override
  public void commit(@Nullable TableMetadata base, TableMetadata next) {
    if (base != current()) {
      throw base == null
          ? new AlreadyExistsException("Table already exists: %s", name)
          : new CommitFailedException("Cannot commit: stale table metadata");
    }
    if (base == next) {
      return;
    }
    String expected = currentMetadataLocation();
    boolean alters = base == null || !TableChanges.changesOnlyRows(base, next);
    TableMetadata staged =
        base != null && alters && scope.caller().inTransaction()
            ? StagedAlterations.record(base, next, TableChanges.isMergeable(base, next))
            : next;
    Pointer written = files.write(staged, expected, scope.caller());
    try {
      scope.put(name, expected, written, alters);
    } catch (RuntimeException failure) {
      if (!(failure instanceof CommitStateUnknownException)) {
        files.deleteQuietly(written.getMetadataLocation());
      }
      throw failure;
    }
    if (base != null) {
      files.deleteSuperseded(base, next, written.getMetadataLocation());
    }
    requestRefresh();
  }

  @Override
  protected String tableName() {
    return name.toString();
  }

  @Override
  public FileIO io() {
    return files.io();
  }
}
