package dev.weir.web.api.access;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The privileges of a role on one object.
 *
 * @param object a namespace, {@code namespace.table}, or {@code *} for all objects
 * @param privileges any of {@code SELECT}, {@code INSERT}, {@code UPDATE}, {@code DELETE}, {@code
 *     CREATE}, {@code ALTER}, {@code DROP}
 * @param rowFilter SQL predicate that restricts the visible rows; null for all rows
 * @param columnMasks SQL expressions that replace column values, by column name; null for no masks
 */
public record GrantEntry(
    String object,
    List<String> privileges,
    @Nullable String rowFilter,
    @Nullable Map<String, String> columnMasks) {}
