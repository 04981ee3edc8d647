package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a command's handler returns, in the columns of its {@link ResultShape}. Not
 * thread-safe.
 *
 * @param affectedRows as in {@link CommandResult}
 * @param skipped whether an update reports a status in place of its declared columns
 */
public record CommandOutput(List<List<@Nullable Object>> rows, long affectedRows, boolean skipped) {
  public CommandOutput(List<List<@Nullable Object>> rows, long affectedRows) {
    this(rows, affectedRows, false);
  }

  public CommandOutput() {
    this(new ArrayList<>(), -1);
  }

  /** Returns a single row with a status message. */
  public static CommandOutput status(String status) {
    return new CommandOutput().add(status);
  }

  /** Returns a single row with the number of affected rows. */
  public static CommandOutput count(long rows) {
    return new CommandOutput(List.of(List.of(rows)), rows);
  }

  /** Returns the status of an update that IF NOT EXISTS skipped. Drivers receive the count 0. */
  public static CommandOutput skipped(String status) {
    return new CommandOutput(List.of(List.of(status)), -1, true);
  }

  /** Appends a row. */
  public CommandOutput add(@Nullable Object... values) {
    List<@Nullable Object> row = new ArrayList<>();
    for (Object value : values) {
      row.add(value instanceof Integer number ? (Object) number.longValue() : value);
    }
    rows.add(row);
    return this;
  }

  /** Returns the rows with their declared columns. */
  public CommandResult toResult(ResultShape shape) {
    List<ResultColumn> columns = new ArrayList<>((skipped ? ResultShape.STATUS : shape).columns());
    if (!rows.isEmpty() && rows.getFirst().size() > columns.size()) {
      columns.addAll(shape.details());
    }
    if (rows.stream().anyMatch(row -> row.size() != columns.size())) {
      throw new IllegalStateException("a row does not match the columns " + columns);
    }
    return new CommandResult(columns, rows, affectedRows);
  }
}
