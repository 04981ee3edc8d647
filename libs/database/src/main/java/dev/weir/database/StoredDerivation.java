package dev.weir.database;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * That one table or view is made of another one.
 *
 * @param target {@code namespace.table} that is made
 * @param source {@code namespace.table} that it is made of
 * @param columns by column of the target those of the source that its values come from; null when
 *     that is not known
 * @param statement the last one that wrote it, cut; empty when the view was only found
 * @param principal the id of the user who ran it; empty as {@code statement}
 * @param epochMillis when
 */
public record StoredDerivation(
    String target,
    String source,
    @Nullable Map<String, List<String>> columns,
    String statement,
    String principal,
    long epochMillis) {}
