package dev.weir.engine.transaction;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.metrics.MetricsReporter;
import org.apache.iceberg.view.BaseMetastoreViewCatalog;
import org.apache.iceberg.view.ViewOperations;

/**
 * The Iceberg catalog of one scope. Every change is staged in the caller's transaction, or applied
 * to a temporary table. It performs no authorization, and it does not list: statements list
 * relations through the meta service. Thread-safe.
 */
final class ScopedCatalog extends BaseMetastoreViewCatalog implements SupportsNamespaces {
  private final String name;
  private final ScopeClient scope;
  private final StagedFiles files;
  private final SupportsNamespaces committed;

  ScopedCatalog(String name, ScopeClient scope, StagedFiles files, SupportsNamespaces committed) {
    this.name = name;
    this.scope = scope;
    this.files = files;
    this.committed = committed;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  protected TableOperations newTableOps(TableIdentifier table) {
    return new ScopedTableOperations(scope, files, table);
  }

  @Override
  protected ViewOperations newViewOps(TableIdentifier view) {
    return new ScopedViewOperations(scope, files.io(), view);
  }

  @Override
  protected String defaultWarehouseLocation(TableIdentifier relation) {
    return scope.load(relation).getNewLocation();
  }

  /** Discards scan reports, as the catalog does. */
  @Override
  protected MetricsReporter metricsReporter() {
    return report -> {};
  }

  @Override
  public boolean tableExists(TableIdentifier table) {
    return scope.find(table, false) != null;
  }

  @Override
  public boolean viewExists(TableIdentifier view) {
    return scope.find(view, true) != null;
  }

  @Override
  public boolean dropTable(TableIdentifier table, boolean purge) {
    return scope.drop(table, false, purge);
  }

  @Override
  public boolean dropView(TableIdentifier view) {
    return scope.drop(view, true, false);
  }

  @Override
  public void renameTable(TableIdentifier from, TableIdentifier to) {
    scope.rename(from, to);
  }

  @Override
  public void renameView(TableIdentifier from, TableIdentifier to) {
    scope.rename(from, to);
  }

  @Override
  public boolean namespaceExists(Namespace namespace) {
    return scope.hasNamespace(namespace);
  }

  @Override
  public void createNamespace(Namespace namespace, Map<String, String> properties) {
    if (!properties.isEmpty()) {
      throw unsupported("create a namespace with a comment");
    }
    scope.createNamespace(namespace);
  }

  @Override
  public Map<String, String> loadNamespaceMetadata(Namespace namespace) {
    return !committed.namespaceExists(namespace) && namespaceExists(namespace)
        ? Map.of()
        : committed.loadNamespaceMetadata(namespace);
  }

  @Override
  public List<TableIdentifier> listTables(Namespace namespace) {
    throw unsupported("list tables through the Iceberg catalog");
  }

  @Override
  public List<TableIdentifier> listViews(Namespace namespace) {
    throw unsupported("list views through the Iceberg catalog");
  }

  @Override
  public List<Namespace> listNamespaces(Namespace parent) {
    throw unsupported("list namespaces through the Iceberg catalog");
  }

  @Override
  public boolean dropNamespace(Namespace namespace) {
    throw unsupported("drop a namespace");
  }

  @Override
  public boolean setProperties(Namespace namespace, Map<String, String> properties) {
    throw unsupported("change a namespace");
  }

  @Override
  public boolean removeProperties(Namespace namespace, Set<String> properties) {
    throw unsupported("change a namespace");
  }

  private static WeirException unsupported(String action) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "a transaction cannot " + action,
        TransactionStatements.OUTSIDE_HINT);
  }
}
