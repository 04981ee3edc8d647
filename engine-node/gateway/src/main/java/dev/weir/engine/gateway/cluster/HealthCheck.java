package dev.weir.engine.gateway.cluster;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes the queries with which drivers and connection pools test a connection, such as {@code
 * SELECT 1}. A gateway runs them itself, so the allow-list admits only syntax whose time and memory
 * are bounded by the length of the text: no table, and no value that sets the size of another.
 */
public final class HealthCheck {
  /** The DuckDB query with the same result as Trino's {@code SELECT 1}. */
  public static final String TRINO_EQUIVALENT = "SELECT 1 AS _col0";

  private static final int CHARACTERS_MAX = 1_000;
  private static final int NODES_MAX = 32;
  private static final Pattern TRINO = Pattern.compile("(?i)\\s*SELECT\\s+1[\\s;]*");
  private static final Set<String> OPERATORS = Set.of("+", "-");

  /** Functions without arguments, most of which may be written without parentheses. */
  private static final Set<String> SESSION_VALUES =
      Set.of(
          "current_catalog",
          "current_database",
          "current_date",
          "current_schema",
          "current_time",
          "current_timestamp",
          "current_user",
          "now",
          "session_user",
          "user",
          "version");

  private static final Set<String> TYPES =
      Set.of("BIGINT", "BOOLEAN", "INT", "INTEGER", "SMALLINT", "TEXT", "VARCHAR");

  private HealthCheck() {}

  /**
   * Returns whether the gateway may answer a request itself. No driver bypasses the result cache,
   * and a caller who does wants the cluster to run the query.
   */
  public static boolean isPossible(Clusters clusters, QueryRequest request) {
    return clusters.hasRemoteNodes() && request.useCache();
  }

  /** Returns whether a query is a health check. A query in Trino's dialect never is. */
  public static boolean matches(ParsedStatement statement) {
    if (statement.mode() != Dialect.Mode.RUN
        || !statement.tables().isEmpty()
        || statement.sql().length() > CHARACTERS_MAX) {
      return false;
    }
    List<Node> nodes = statement.root().findAll(Node.class);
    return nodes.size() <= NODES_MAX && nodes.stream().allMatch(HealthCheck::isTrivial);
  }

  /** Returns whether a text for a Trino cluster can be replaced by {@link #TRINO_EQUIVALENT}. */
  public static boolean matchesOnTrino(String sql) {
    return sql.length() <= CHARACTERS_MAX && TRINO.matcher(sql).matches();
  }

  private static boolean isTrivial(Node node) {
    return !node.isSampled()
        && switch (node) {
          case Query.Select select -> select.isUngrouped();
          case Query.Limit _, FromItem.Empty _, FromItem.Values _, Expr.Literal _ -> true;
          // Every call has this node.
          case Query.OrderBy order -> order.keys().isEmpty();
          case Expr.Star star -> star.isPlain();
          case Expr.Operation operation -> operation.operator() != Operator.OTHER;
          case Expr.Cast cast -> isTrivial(cast.type());
          case Expr.TypeName type -> TYPES.contains(type.name()) && type.parameters().isEmpty();
          case Expr.Column column ->
              SESSION_VALUES.contains(String.join(".", column.path()).toLowerCase(Locale.ROOT));
          case Expr.Call call ->
              !call.window()
                  && (call.arguments().isEmpty() ? SESSION_VALUES : OPERATORS)
                      .contains(call.name());
          default -> false;
        };
  }
}
