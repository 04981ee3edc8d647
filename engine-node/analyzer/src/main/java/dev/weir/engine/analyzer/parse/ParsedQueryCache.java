package dev.weir.engine.analyzer.parse;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * The parsed queries of a process, including those inside commands, by their text. Bounded and
 * thread-safe.
 */
public final class ParsedQueryCache {
  /** Approximate heap size of a Jackson tree per character of its JSON. */
  private static final int BYTES_PER_TREE_CHAR = 4;

  private static final String VALUES = "VALUES";

  private final StatementParser parser;
  private final Cache<String, ParsedStatement> parsed;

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
            .<String, ParsedStatement>weigher((sql, statement) -> weight(sql, statement))
            .build();
  }

  /**
   * Returns the parsed query, from the cache if possible.
   *
   * @throws dev.weir.contracts.error.WeirException SYNTAX_ERROR, or any other error with which the
   *     parser rejects the query
   */
  public ParsedStatement parse(String sql) {
    return isLiteralRows(sql) ? parser.parse(sql) : parsed.get(sql, parser::parse);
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
