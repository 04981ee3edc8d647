package dev.weir.web.api.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A field of a table or model.
 *
 * @param type SQL type
 * @param joined whether the value comes from a joined table, so that only CountDistinct, Min and
 *     Max can aggregate it
 * @param calculated whether it is a calculated column
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceField(
    String name, String type, @Nullable String description, boolean joined, boolean calculated) {}
