package dev.weir.web.api.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column in the catalog tree.
 *
 * @param type SQL type
 * @param key whether the column is part of the primary key
 * @param doc description; omitted if not set
 * @param tags search tags; omitted if there are none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CatalogColumn(
    String name, String type, boolean key, @Nullable String doc, @Nullable List<String> tags) {}
