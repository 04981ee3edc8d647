package dev.weir.engine.gateway;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** A bounded cache of parsed statements, keyed by SQL text. Thread-safe. */
final class StatementCache {
  /** Approximate heap size of a Jackson tree per character of its JSON. */
  private static final int BYTES_PER_TREE_CHAR = 4;

  private static final int COMMAND_BYTES = 2_000;

  /** A parsed statement: either a query or a command. */
  sealed interface Statement {}

  /** A query, which the cluster's engine executes. */
  record QueryStatement(ParsedStatement parsed) implements Statement {}

  /** A command, which Weir executes itself. */
  record CommandStatement(Command command) implements Statement {}

  private final CommandRunner commands;
  private final StatementParser parser;
  private final int bytesMax;
  private final Cache<String, Statement> parsed;

  StatementCache(CommandRunner commands, StatementParser parser, int bytesMax, long cacheBytesMax) {
    this.commands = commands;
    this.parser = parser;
    this.bytesMax = bytesMax;
    this.parsed =
        Caffeine.newBuilder()
            .maximumWeight(cacheBytesMax)
            .<String, Statement>weigher((sql, statement) -> weight(sql, statement))
            .build();
  }

  /**
   * Rejects an oversized statement before it is parsed.
   *
   * @throws WeirException STATEMENT_TOO_LARGE
   */
  void checkSize(String sql) {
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
  Statement load(String sql) {
    return parsed.get(sql, this::parse);
  }

  /**
   * Like {@link #load(String)}, but a query is parsed in another dialect, and is not cached here.
   */
  Statement load(String sql, Function<String, ParsedStatement> dialect) {
    return commands
        .parse(sql)
        .<Statement>map(CommandStatement::new)
        .orElseGet(() -> new QueryStatement(dialect.apply(sql)));
  }

  private Statement parse(String sql) {
    return commands
        .parse(sql)
        .<Statement>map(CommandStatement::new)
        .orElseGet(() -> new QueryStatement(parser.parse(sql)));
  }

  private static int weight(String sql, Statement statement) {
    long bytes =
        2L * sql.length()
            + switch (statement) {
              case QueryStatement query -> (long) BYTES_PER_TREE_CHAR * query.parsed().treeBytes();
              case CommandStatement command -> COMMAND_BYTES;
            };
    return (int) Math.min(Integer.MAX_VALUE, bytes);
  }
}
