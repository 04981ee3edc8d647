package dev.weir.engine.transaction;

import dev.weir.contracts.meta.v1.Pointer;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.view.BaseViewOperations;
import org.apache.iceberg.view.ViewMetadata;
import org.jspecify.annotations.Nullable;

/** Iceberg's view operations on a view as one transaction sees it. Not thread-safe. */
final class ScopedViewOperations extends BaseViewOperations {
  private final ScopeClient scope;
  private final FileIO io;
  private final TableIdentifier name;

  ScopedViewOperations(ScopeClient scope, FileIO io, TableIdentifier name) {
    this.scope = scope;
    this.io = io;
    this.name = name;
  }

  @Override
  protected void doRefresh() {
    Pointer found = scope.find(name, true);
    if (found != null) {
      refreshFromMetadataLocation(found.getMetadataLocation(), failure -> false, 0);
    } else if (currentMetadataLocation() != null) {
      throw new NoSuchViewException("View does not exist: %s", name);
    } else {
      disableRefresh();
    }
  }

  @Override
  protected void doCommit(@Nullable ViewMetadata base, ViewMetadata next) {
    Pointer written =
        Pointer.newBuilder()
            .setView(true)
            .setUuid(next.uuid())
            .setMetadataLocation(writeNewMetadataIfRequired(next))
            .build();
    scope.put(name, currentMetadataLocation(), written, true);
  }

  @Override
  protected String viewName() {
    return name.toString();
  }

  @Override
  protected FileIO io() {
    return io;
  }
}
