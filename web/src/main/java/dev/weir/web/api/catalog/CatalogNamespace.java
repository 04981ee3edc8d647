package dev.weir.web.api.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A namespace with the tables and views visible to the caller.
 *
 * @param name namespace levels joined by dots
 * @param doc description; null if not set
 * @param tables the tables and views, sorted by name
 */
public record CatalogNamespace(String name, @Nullable String doc, List<CatalogTable> tables) {}
