package dev.weir.web.catalog;

import org.apache.iceberg.catalog.Catalog;

/** Provides the Iceberg catalog, accessed with the service's own privileges. Thread-safe. */
@FunctionalInterface
public interface CatalogAccess {

  /**
   * Returns the catalog, connecting on first use so that the web server can start before the
   * catalog.
   *
   * @throws org.apache.iceberg.exceptions.RESTException if the catalog is unavailable
   */
  Catalog open();
}
