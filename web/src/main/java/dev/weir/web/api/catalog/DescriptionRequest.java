package dev.weir.web.api.catalog;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An update to the description, owner and tags of a table or view. Omitted fields are unchanged; an
 * empty string or list clears the field.
 *
 * @param doc the new description
 * @param owner the responsible person or team
 * @param tags the complete new list of tags
 * @param columns updates by column name; not supported for views
 */
public record DescriptionRequest(
    @Nullable String doc,
    @Nullable String owner,
    @Nullable List<String> tags,
    @Nullable Map<String, ColumnDescription> columns) {}
