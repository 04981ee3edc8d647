package dev.weir.engine.dialect;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.sql.StatementPart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parsed command in PostgreSQL's dialect. Immutable.
 *
 * @param parts the parts that depend on the dialect, in order
 */
public record WrittenCommand(String sql, Command command, List<StatementPart> parts) {
  /** Returns null for a query. */
  public static @Nullable WrittenCommand parse(String sql) {
    List<StatementPart> parts = new ArrayList<>();
    return CommandParser.parse(sql, parts::add)
        .map(command -> new WrittenCommand(sql, command, List.copyOf(parts)))
        .orElse(null);
  }
}
