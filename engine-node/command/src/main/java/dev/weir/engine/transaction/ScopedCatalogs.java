package dev.weir.engine.transaction;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.write.table.CatalogProvider;
import java.util.List;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.catalog.ViewCatalog;
import org.apache.iceberg.io.FileIO;

/**
 * Gives each caller the catalog of its transaction or session, so that statements stage their
 * commits without knowing it. Thread-safe.
 */
public final class ScopedCatalogs implements CatalogProvider {
  private final CatalogProvider committed;
  private final MetaServiceCalls meta;
  private final StagedFiles files;

  /**
   * @param committed serves the callers that have no transaction
   * @param io accesses the object store that holds the tables
   */
  public ScopedCatalogs(CatalogProvider committed, MetaServiceCalls meta, FileIO io) {
    this.committed = committed;
    this.meta = meta;
    this.files = new StagedFiles(io);
  }

  StagedFiles files() {
    return files;
  }

  @Override
  public Catalog tables(Caller caller) {
    if (caller.inTransaction()) {
      return scoped(caller);
    }
    return caller.scope().session() == null
        ? committed.tables(caller)
        : new SessionCatalog(committed.tables(caller), scoped(caller));
  }

  @Override
  public SupportsNamespaces namespaces(Caller caller) {
    return caller.inTransaction() ? scoped(caller) : committed.namespaces(caller);
  }

  @Override
  public ViewCatalog views(Caller caller) {
    return caller.inTransaction() ? scoped(caller) : committed.views(caller);
  }

  @Override
  public ViewCatalog views(Caller caller, TableIdentifier view) {
    return Scopes.has(caller) && Scopes.isTemporary(List.of(view.namespace().levels()))
        ? scoped(caller)
        : views(caller);
  }

  private ScopedCatalog scoped(Caller caller) {
    return new ScopedCatalog(
        committed.tables(caller).name(),
        new ScopeClient(meta, caller),
        files,
        committed.namespaces(caller));
  }
}
