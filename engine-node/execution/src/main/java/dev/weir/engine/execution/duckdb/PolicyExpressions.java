package dev.weir.engine.execution.duckdb;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.EnumOrder;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.SnapshotPolicy;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.types.ColumnTypes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Converts row filters and column masks to SQL. Fails closed: an invalid expression denies access
 * to the table. Thread-safe.
 */
public final class PolicyExpressions {
  private static final int CACHED_MAX = 2_000;

  private final StatementParser parser;
  private final Cache<String, ParsedStatement> checked =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).build();

  public PolicyExpressions(StatementParser parser) {
    this.parser = parser;
  }

  /** Returns the policy's {@code WHERE …} clause, or an empty string if all rows are visible. */
  String rowFilter(RelationName relation, Policy policy) {
    String predicate = predicate(relation, policy);
    return predicate.isEmpty() ? "" : " WHERE (" + predicate + ")";
  }

  /**
   * Returns the predicate that visible rows satisfy, or an empty string if all rows are visible.
   */
  String predicate(RelationName relation, Policy policy) {
    SnapshotPolicy.requireOpen(relation, policy);
    return policy.getRowFiltersList().stream()
        .map(filter -> check(relation, filter))
        .collect(Collectors.joining(" OR "));
  }

  /** Returns the mask expression of each masked column, by column name. */
  Map<String, String> masks(RelationName relation, Policy policy) {
    Map<String, String> masks = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    policy
        .getColumnMasksMap()
        .forEach((column, expression) -> masks.put(column, check(relation, expression)));
    return masks;
  }

  /** Returns whether the policy is valid and depends only on the row, not on the time or chance. */
  boolean isRepeatable(Policy policy) {
    return expressions(policy)
        .allMatch(expression -> expression != null && expression.repeatable());
  }

  /** Throws PERMISSION_DENIED if a relation's policy cannot be applied to its columns. */
  void requireApplicable(ResolvedRelation relation, Resolution resolution) {
    requireNoUser(relation.name(), relation.policy(), relation.columns());
    requireEnumOrder(relation.name(), relation.policy(), () -> new EnumOrder(relation, resolution));
  }

  /** Like the other overload, for a table that a statement only writes. */
  void requireApplicable(RelationName table, Policy policy, Schema schema, ColumnTypes types) {
    SnapshotPolicy.requireOpen(table, policy);
    requireNoUser(table, policy, schema.columns().stream().map(NestedField::name).toList());
    requireEnumOrder(table, policy, () -> new EnumOrder(schema, types));
  }

  /**
   * Checks that a relation's policy does not use the caller's name. Cached results and stored
   * output are shared among the users who have the same policy.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  private void requireNoUser(RelationName relation, Policy policy, List<String> columns) {
    boolean usesUser =
        expressions(policy)
            .filter(Objects::nonNull)
            .flatMap(expression -> expression.userNames().stream())
            .anyMatch(name -> columns.stream().noneMatch(name::equalsIgnoreCase));
    if (usesUser) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "access to "
              + relation
              + " is denied because one of its row filters or column masks uses the current user",
          "Ask an administrator to fix the role: a policy must be the same for all members.");
    }
  }

  /**
   * Checks that a relation's policy does not order an enum alphabetically by accident.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  private void requireEnumOrder(RelationName relation, Policy policy, Supplier<EnumOrder> order) {
    if (expressions(policy)
        .filter(Objects::nonNull)
        .anyMatch(expression -> order.get().isLostIn(expression))) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "access to "
              + relation
              + " is denied because one of its row filters or column masks compares an enum in string order",
          "Ask an administrator to fix the role: list the labels with IN, or cast the bound to ENUM(…) with the column's labels.");
    }
  }

  private Stream<@Nullable ParsedStatement> expressions(Policy policy) {
    return Stream.concat(
            policy.getRowFiltersList().stream(), policy.getColumnMasksMap().values().stream())
        .map(this::find);
  }

  /** Returns the syntax tree of an expression, wrapped in {@code SELECT (…)}. */
  private ParsedStatement parsed(String expression) {
    // The line break ends any trailing comment, which would otherwise swallow the closing
    // parenthesis.
    return checked.get(expression, text -> parser.parse("SELECT (" + text + "\n)"));
  }

  /**
   * Returns the syntax tree of a row filter or mask expression, or null if the expression is
   * invalid. An invalid expression denies access to its table.
   */
  public @Nullable ParsedStatement find(String expression) {
    try {
      return parsed(expression);
    } catch (WeirException unreadable) {
      return null;
    }
  }

  private String check(RelationName relation, String expression) {
    try {
      Expr lone = parsed(expression).root().loneExpression();
      if (lone != null && lone.findAll(Query.class).isEmpty()) {
        return parsed(expression).selectedSql();
      }
    } catch (WeirException e) {
      throw accessDenied(relation, e);
    }
    throw accessDenied(relation, null);
  }

  private static WeirException accessDenied(RelationName relation, @Nullable WeirException cause) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "access to "
            + relation
            + " is denied because one of its row filters or column masks is invalid",
        "Ask an administrator to fix the role: expressions may use only columns of the "
            + "table, and no subqueries.",
        cause);
  }
}
