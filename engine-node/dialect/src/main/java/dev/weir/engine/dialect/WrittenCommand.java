package dev.weir.engine.dialect;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.sql.StatementPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A parsed command with its text. Immutable.
 *
 * @param parts the parts that depend on the dialect, in order
 */
public record WrittenCommand(String sql, Command command, List<StatementPart> parts) {
  /** Returns null for a query. */
  public static @Nullable WrittenCommand parse(String sql) {
    return parse(sql, CommandParser::parse).orElse(null);
  }

  /** Returns empty if the parser finds a query. */
  public static Optional<WrittenCommand> parse(
      String sql, BiFunction<String, Consumer<StatementPart>, Optional<Command>> parser) {
    List<StatementPart> parts = new ArrayList<>();
    return parser
        .apply(sql, parts::add)
        .map(command -> new WrittenCommand(sql, command, List.copyOf(parts)));
  }
}
