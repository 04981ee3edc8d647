package dev.weir.engine.gateway.rewrite;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.parse.ParsedQueryCache;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.dialect.WrittenCommand;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parses the statements of a gateway. Each stage requests a statement by its text, which is parsed
 * only on the first request. Bounded and thread-safe.
 */
public final class StatementCache {
  private static final int ENTRY_BYTES = 2_000;

  /** A parsed statement: either a query or a command. */
  public sealed interface Statement {}

  /** A query, which the cluster's engine executes. */
  public record QueryStatement(ParsedStatement parsed) implements Statement {}

  /** A command, which Weir executes itself. */
  public record CommandStatement(Command command) implements Statement {}

  private final ParsedQueryCache queries;
  private final int bytesMax;

  /** Empty for a query. */
  private final LoadingCache<String, Optional<WrittenCommand>> commands;

  public StatementCache(
      CommandRunner runner, ParsedQueryCache queries, int bytesMax, long cacheBytesMax) {
    this.queries = queries;
    this.bytesMax = bytesMax;
    this.commands =
        Caffeine.newBuilder()
            .maximumWeight(cacheBytesMax)
            .<String, Optional<WrittenCommand>>weigher((sql, _) -> 2 * sql.length() + ENTRY_BYTES)
            .build(sql -> WrittenCommand.parse(sql, runner::parse));
  }

  /**
   * Rejects an oversized statement before it is parsed.
   *
   * @throws WeirException STATEMENT_TOO_LARGE
   */
  public void checkSize(String sql) {
    boolean tooLarge =
        sql.length() > bytesMax
            || (sql.length() > bytesMax / 3
                && sql.getBytes(StandardCharsets.UTF_8).length > bytesMax);
    if (tooLarge) {
      throw new WeirException(
          ErrorCode.STATEMENT_TOO_LARGE,
          "the statement is longer than " + bytesMax + " bytes",
          "Load long lists of values into a table and join with that table.");
    }
  }

  /**
   * Returns the parsed statement, from the cache if possible.
   *
   * @throws WeirException SYNTAX_ERROR, or any other error with which the parser rejects the text
   */
  public Statement load(String sql) {
    return load(sql, queries::parse);
  }

  /** Like {@link #load(String)}, with the parser of another dialect for a query. */
  public Statement load(String sql, Function<String, ParsedStatement> dialect) {
    return findCommand(sql)
        .<Statement>map(CommandStatement::new)
        .orElseGet(() -> new QueryStatement(dialect.apply(sql)));
  }

  /** Like {@link #load(String)}, but returns empty for a query, without parsing it. */
  public Optional<Command> findCommand(String sql) {
    return findWritten(sql).map(WrittenCommand::command);
  }

  /** Like {@link #findCommand}, with the parts that depend on the dialect. */
  Optional<WrittenCommand> findWritten(String sql) {
    return commands.get(sql);
  }
}
