package dev.weir.web.api.catalog;

import java.util.List;

/**
 * The part of the catalog that is visible to the caller.
 *
 * @param namespaces the namespaces, sorted by name
 * @param version increases with every catalog change
 */
public record CatalogResponse(List<CatalogNamespace> namespaces, long version) {}
