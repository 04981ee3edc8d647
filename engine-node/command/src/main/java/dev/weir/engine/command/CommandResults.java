package dev.weir.engine.command;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.CommandResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Factory methods for {@link CommandResult}. Stateless. */
public final class CommandResults {

  private CommandResults() {}

  /** Returns a single-row result with a status message. */
  public static CommandResult status(String status) {
    return new CommandResult(
        List.of(new ResultColumn("status", "VARCHAR", false)), List.of(List.of(status)), -1);
  }

  /** Returns a single-row result with the number of affected rows. */
  static CommandResult count(long rows) {
    return new CommandResult(
        List.of(new ResultColumn("count", "BIGINT", false)), List.of(List.of(rows)), rows);
  }

  /** Starts a tabular result. {@code columns} alternates column names and types. */
  public static Table table(String... columns) {
    List<ResultColumn> typed = new ArrayList<>();
    for (int i = 0; i < columns.length; i += 2) {
      typed.add(new ResultColumn(columns[i], columns[i + 1], true));
    }
    return new Table(List.copyOf(typed), new ArrayList<>());
  }

  /** A builder of a tabular result. Not thread-safe. */
  public record Table(List<ResultColumn> columns, List<List<@Nullable Object>> rows) {

    public Table add(@Nullable Object... values) {
      List<@Nullable Object> row = new ArrayList<>();
      for (Object value : values) {
        row.add(value instanceof Integer number ? (Object) number.longValue() : value);
      }
      rows.add(row);
      return this;
    }

    public CommandResult result() {
      return result(-1);
    }

    CommandResult result(long affectedRows) {
      return new CommandResult(columns, rows, affectedRows);
    }
  }
}
