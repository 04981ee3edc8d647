package dev.weir.contracts.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a statement would do, found out without running it.
 *
 * @param kind {@code SELECT}, {@code INSERT} and so on
 * @param columns of its result
 * @param parameterTypes SQL types of its parameters, in order; {@code UNKNOWN} where the engine
 *     cannot tell
 * @param tables it reads, {@code namespace.table}, views replaced by what they read
 * @param tableColumns of those tables, the columns that the answer may depend on; null when that is
 *     not told
 */
public record StatementDescription(
    String kind,
    List<ResultColumn> columns,
    List<String> parameterTypes,
    List<String> tables,
    @Nullable Map<String, List<String>> tableColumns) {}
