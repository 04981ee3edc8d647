package dev.weir.web.api.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An update to a column's description and tags. Omitted fields are unchanged; an empty string or
 * list clears the field.
 *
 * @param doc the new description
 * @param tags the complete new list of tags
 */
public record ColumnDescription(@Nullable String doc, @Nullable List<String> tags) {}
