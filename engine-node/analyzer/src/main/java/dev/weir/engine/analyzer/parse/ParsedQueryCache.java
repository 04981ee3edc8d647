package dev.weir.engine.analyzer.parse;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;

/**
 * The parsed queries of a process, including those inside commands, by their text. Bounded and
 * thread-safe.
 */
public final class ParsedQueryCache {
  /** Approximate heap size of a Jackson tree per character of its JSON. */
  private static final int BYTES_PER_TREE_CHAR = 4;

  private static final String VALUES = "VALUES";

  /** A query that was accepted with additional functions must not be returned without them. */
  private record Key(String sql, List<String> functions) {}

  private final StatementParser parser;
  private final Cache<Key, ParsedStatement> parsed;

  /**
   * Creates the cache.
   *
   * @param bytesMax limit on the estimated total size of the cached queries
   */
  public ParsedQueryCache(StatementParser parser, long bytesMax) {
    this.parser = parser;
    this.parsed =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .<Key, ParsedStatement>weigher((key, statement) -> weight(key.sql(), statement))
            .build();
  }

  /**
   * Returns the parsed query, from the cache if possible.
   *
   * @throws dev.weir.contracts.error.WeirException SYNTAX_ERROR, or any other error with which the
   *     parser rejects the query
   */
  public ParsedStatement parse(String sql) {
    return isLiteralRows(sql)
        ? parser.parse(sql)
        : parsed.get(new Key(sql, List.of()), _ -> parser.parse(sql));
  }

  /** Like {@link #parse}, but also accepts functions that a rewrite will replace. */
  public ParsedStatement parseAllowing(List<String> functions, String sql) {
    return parsed.get(new Key(sql, functions), _ -> parser.allowing(functions).parse(sql));
  }

  /** The rows of an INSERT have a large tree, and are repeated only if they have parameters. */
  private static boolean isLiteralRows(String sql) {
    return sql.regionMatches(true, 0, VALUES, 0, VALUES.length()) && sql.indexOf('$') < 0;
  }

  public void clear() {
    parsed.invalidateAll();
  }

  private static int weight(String sql, ParsedStatement statement) {
    long bytes = 2L * sql.length() + (long) BYTES_PER_TREE_CHAR * statement.treeBytes();
    return (int) Math.min(Integer.MAX_VALUE, bytes);
  }
}
