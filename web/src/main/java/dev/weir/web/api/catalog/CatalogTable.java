package dev.weir.web.api.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table or view in the catalog tree.
 *
 * @param name name without the namespace
 * @param doc description; omitted if not set
 * @param owner the responsible person or team; omitted if not set
 * @param tags search tags; omitted if there are none
 * @param columns the columns in schema order
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CatalogTable(
    String name,
    RelationType kind,
    @Nullable String doc,
    @Nullable String owner,
    @Nullable List<String> tags,
    List<CatalogColumn> columns) {}
