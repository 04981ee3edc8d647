package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command: a small set of rows.
 *
 * @param columns a single {@code count} column for DML, a single {@code status} column for DDL
 * @param rows String, Long, Double, Boolean or null values, in column order
 * @param affectedRows number of rows inserted, updated or deleted; -1 if not applicable
 */
public record CommandResult(
    List<ResultColumn> columns, List<List<@Nullable Object>> rows, long affectedRows) {}
