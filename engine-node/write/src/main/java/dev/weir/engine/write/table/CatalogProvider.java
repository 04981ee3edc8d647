package dev.weir.engine.write.table;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.catalog.ViewCatalog;

/**
 * Provides the Iceberg catalog that acts on behalf of a caller. One object may implement tables,
 * views and namespaces, as RESTCatalog does. Thread-safe.
 */
@FunctionalInterface
public interface CatalogProvider {

  /** Returns the catalog of the caller's tenant, with the caller's privileges. */
  Catalog tables(Caller caller);

  /** Loads a table from the caller's catalog and translates failures to Weir errors. */
  default Table loadTable(TableIdentifier name, Caller caller) {
    return IcebergCatalogCalls.call("load the table " + name, () -> tables(caller).loadTable(name));
  }

  /** Returns the namespace operations of the caller's catalog. */
  default SupportsNamespaces namespaces(Caller caller) {
    if (tables(caller) instanceof SupportsNamespaces namespaces) {
      return namespaces;
    }
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED, "the catalog does not support namespace changes");
  }

  /** Returns the view operations of the caller's catalog. */
  default ViewCatalog views(Caller caller) {
    if (tables(caller) instanceof ViewCatalog views) {
      return views;
    }
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED, "the catalog does not support views");
  }

  /** Returns the catalog of one view, which may be temporary. */
  default ViewCatalog views(Caller caller, TableIdentifier view) {
    return views(caller);
  }
}
