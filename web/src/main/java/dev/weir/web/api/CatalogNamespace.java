package dev.weir.web.api;

import java.util.List;

/**
 * A namespace with the tables and views visible to the caller.
 *
 * @param name namespace levels joined by dots
 * @param tables the tables and views, sorted by name
 */
public record CatalogNamespace(String name, List<CatalogTable> tables) {}
