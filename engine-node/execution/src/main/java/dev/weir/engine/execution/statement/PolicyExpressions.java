package dev.weir.engine.execution.statement;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.check.EnumOrder;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.PolicySources;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.SnapshotPolicy;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.PolicySubqueries;
import dev.weir.types.ColumnTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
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

  /**
   * Returns the predicate that visible rows satisfy, or an empty string if all rows are visible.
   *
   * @param printer converts a checked expression to SQL
   */
  String predicate(
      RelationName relation, Policy policy, Function<ParsedStatement, String> printer) {
    SnapshotPolicy.requireOpen(relation, policy);
    return policy.getRowFiltersList().stream()
        .map(filter -> printer.apply(check(relation, policy, filter)))
        .collect(Collectors.joining(" OR "));
  }

  /** Returns the mask expression of each masked column, by column name. */
  Map<String, String> masks(
      RelationName relation, Policy policy, Function<ParsedStatement, String> printer) {
    Map<String, String> masks = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    policy
        .getColumnMasksMap()
        .forEach(
            (column, expression) ->
                masks.put(column, printer.apply(check(relation, policy, expression))));
    return masks;
  }

  /**
   * Returns a printer for an operation that evaluates a policy on a row alone, and so refuses
   * subqueries.
   */
  static Function<ParsedStatement, String> withoutSubqueries(String refusal, String hint) {
    return expression -> {
      if (PolicySubqueries.occurIn(expression.selectedSql())) {
        throw new WeirException(ErrorCode.PERMISSION_DENIED, refusal, hint);
      }
      return expression.selectedSql();
    };
  }

  /** Returns all row filters as one query, {@code SELECT (predicate)}. */
  ParsedStatement filterQuery(RelationName relation, Policy policy) {
    return parsed(
        predicate(relation, policy, filter -> filter.sql().substring("SELECT ".length())));
  }

  /** Returns whether the policy is valid and depends only on the row, not on the time or chance. */
  boolean isRepeatable(Policy policy) {
    return expressions(policy)
        .allMatch(expression -> expression != null && expression.repeatable());
  }

  /** Throws PERMISSION_DENIED if a relation's policy cannot be applied to its columns. */
  void requireApplicable(ResolvedRelation relation, Resolution resolution) {
    List<String> nested = new ArrayList<>();
    requireEnumOrder(relation.name(), relation.policy(), () -> new EnumOrder(relation, resolution));
    for (Relation source : relation.policy().getSourcesList()) {
      ResolvedRelation table =
          resolution.relations().get(RelationKey.policySource(RelationName.of(source.getName())));
      requireEnumOrder(relation.name(), relation.policy(), () -> new EnumOrder(table, resolution));
      nested.addAll(table.columns());
    }
    requireNoUser(
        relation.name(),
        relation.policy(),
        relation.columns(),
        name -> nested.stream().anyMatch(name::equalsIgnoreCase));
  }

  /** Like the other overload, for a table that a statement only writes. */
  void requireApplicable(RelationName table, Policy policy, Schema schema, ColumnTypes types) {
    SnapshotPolicy.requireOpen(table, policy);
    requireNoUser(
        table,
        policy,
        schema.columns().stream().map(NestedField::name).toList(),
        name -> !name.endsWith("()"));
    requireEnumOrder(table, policy, () -> new EnumOrder(schema, types));
  }

  /**
   * Checks that a relation's policy has no use of the caller's name that meta has not replaced with
   * a literal. Cached results and stored output are shared among the users who have the same
   * policy.
   *
   * @param nested tests whether a name in a subquery is a column of its tables
   * @throws WeirException PERMISSION_DENIED
   */
  private void requireNoUser(
      RelationName relation, Policy policy, List<String> columns, Predicate<String> nested) {
    boolean usesUser =
        expressions(policy)
            .filter(Objects::nonNull)
            .flatMap(
                expression ->
                    expression.userNames().stream()
                        .filter(
                            name ->
                                !nested.test(name)
                                    || ColumnReferences.of(expression.selectedSql())
                                        .contains(ColumnReferences.fold(name))))
            .anyMatch(name -> columns.stream().noneMatch(name::equalsIgnoreCase));
    if (usesUser) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "access to "
              + relation
              + " is denied because one of its row filters or column masks uses the current user",
          "Ask an administrator to fix the role: a policy must write the user's name as current_user.");
    }
  }

  /**
   * Checks that a relation's policy does not order an enum alphabetically by accident.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  void requireEnumOrder(RelationName relation, Policy policy, Supplier<EnumOrder> order) {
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
    return PolicySources.expressions(policy).map(this::find);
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

  private ParsedStatement check(RelationName relation, Policy policy, String expression) {
    try {
      ParsedStatement query = parsed(expression);
      if (query.root().loneExpression() != null
          && !query.hasUnknownPivots()
          && query.references().stream()
              .allMatch(
                  table ->
                      PolicySources.find(policy, table) != null
                          && isInKnownSubquery(query, table))) {
        return query;
      }
    } catch (WeirException e) {
      throw accessDenied(relation, e);
    }
    throw accessDenied(relation, null);
  }

  /** Meta and the scope check know only the subqueries that {@link PolicySubqueries} finds. */
  private static boolean isInKnownSubquery(ParsedStatement query, TableReference table) {
    return PolicySubqueries.list(query.text().text()).stream()
        .anyMatch(
            span ->
                span.getFirst().start() < table.start() && table.start() < span.getLast().end());
  }

  private static WeirException accessDenied(RelationName relation, @Nullable WeirException cause) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "access to "
            + relation
            + " is denied because one of its row filters or column masks is invalid",
        "Ask an administrator to fix the role: expressions may use only columns of the "
            + "table, and subqueries without AT clauses or macros.",
        cause);
  }
}
