package dev.weir.web.api.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model's base table that a role reads in full, although it filters a table that the model joins.
 *
 * @param table the qualified name of the base table
 * @param models the slugs of the affected models
 * @param message describes the effect; it names no model, because models can be private
 * @param rowFilter the filter that closes the table; null if none can be derived
 * @param grants the positions of the grants that need the filter; empty if one of them also covers
 *     other tables
 */
public record OpenBaseTable(
    String table,
    List<String> models,
    String message,
    @Nullable String rowFilter,
    List<Integer> grants) {}
