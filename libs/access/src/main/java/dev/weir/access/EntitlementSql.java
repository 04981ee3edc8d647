package dev.weir.access;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.SqlText;
import dev.weir.sql.TimeCalls;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.UncorrelatedRows;
import dev.weir.sql.VolatileCalls;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates queries that compare the effect of a policy now with its effect on a stored output. Any
 * one of them that returns no row proves that the user has lost no access through a commit, or
 * through the passing of time. Immutable.
 */
final class EntitlementSql {
  private final Policy policy;

  /** The query for the earlier rows of each table, by its name as the policy writes it. */
  private final Map<List<String>, String> scans;

  private EntitlementSql(Policy policy, Map<List<String>, String> scans) {
    this.policy = policy;
    this.scans = scans;
  }

  /** Returns null if an earlier snapshot is unknown. */
  private static @Nullable EntitlementSql of(Policy policy, OutputAccess.Snapshots read) {
    Map<List<String>, Relation> sources = new HashMap<>();
    policy.getSourcesList().forEach(source -> sources.put(levels(source.getName()), source));
    Map<List<String>, String> scans = new HashMap<>();
    for (List<String> name :
        expressions(policy).flatMap(each -> PolicySubqueries.tables(each).stream()).toList()) {
      Relation source =
          sources.getOrDefault(
              name, sources.get(name.stream().map(ColumnReferences::fold).toList()));
      Long snapshot = source == null ? null : read.policySources().get(source.getUuid());
      if (snapshot == null) {
        return null;
      }
      scans.put(name, scan(source.getName(), snapshot));
    }
    return new EntitlementSql(policy, scans);
  }

  /** Returns the queries about commits, cheapest first; none if an earlier snapshot is unknown. */
  static List<String> list(Relation relation, OutputAccess.Snapshots read) {
    Policy policy = relation.getPolicy();
    EntitlementSql sql = of(policy, read);
    if (sql == null) {
      return List.of();
    }
    List<String> queries = new ArrayList<>();
    sql.changedEntitlements().ifPresent(queries::add);
    // At the current time, the earlier policy would not show the rows that have expired since.
    if (read.table() != null
        && expressions(policy).map(TokenSpan::of).noneMatch(VolatileCalls::occurIn)) {
      queries.add(
          sql.lostRows(
              scan(relation.getName(), read.table()), sql::earlier, UnaryOperator.identity()));
    }
    return queries;
  }

  /**
   * Returns the query for the rows that were visible at one of some earlier times and have expired
   * since; empty if the policy cannot be evaluated again.
   */
  static Optional<String> expiredRows(
      Relation relation, OutputAccess.Snapshots read, List<Instant> times, Instant now) {
    EntitlementSql sql = of(relation.getPolicy(), read);
    if (sql == null || read.table() == null) {
      return Optional.empty();
    }
    String rows = scan(relation.getName(), read.table());
    String query =
        times.stream()
            .distinct()
            .map(
                time ->
                    sql.lostRows(
                        rows,
                        each -> sql.earlier(TimeCalls.replace(each, time)),
                        each -> TimeCalls.replace(each, now)))
            .collect(Collectors.joining(") UNION ALL (", "(", ")"));
    return VolatileCalls.occurIn(TokenSpan.of(query)) ? Optional.empty() : Optional.of(query);
  }

  /** Finds a difference in the rows of a subquery, without reading the filtered relation. */
  private Optional<String> changedEntitlements() {
    boolean monotonic =
        policy.getRowFiltersList().stream().allMatch(UncorrelatedRows::isMonotonic)
            && policy.getColumnMasksMap().values().stream().noneMatch(PolicySubqueries::occurIn);
    List<String> differences = new ArrayList<>();
    for (TokenSpan subquery :
        expressions(policy).flatMap(each -> PolicySubqueries.list(each).stream()).toList()) {
      Optional<String> rows = UncorrelatedRows.of(subquery);
      if (rows.isEmpty()) {
        return Optional.empty();
      }
      differences.add(hasExtraRows(earlier(rows.get()), rows.get()));
      if (!monotonic) {
        differences.add(hasExtraRows(rows.get(), earlier(rows.get())));
      }
    }
    return Optional.of("SELECT 1 WHERE " + String.join(" OR ", differences));
  }

  private static String hasExtraRows(String query, String other) {
    return "EXISTS (FROM %s EXCEPT ALL FROM %s)".formatted(query, other);
  }

  /** Finds a row that was visible, and is now hidden or masked differently. */
  private String lostRows(String rows, UnaryOperator<String> before, UnaryOperator<String> after) {
    // The line breaks end any trailing comment.
    String visible =
        policy.getRowFiltersCount() == 0
            ? "true"
            : policy.getRowFiltersList().stream()
                .collect(Collectors.joining("\n) OR (", "((", "\n))"));
    String masked =
        policy.getColumnMasksMap().values().stream()
            .filter(mask -> PolicySubqueries.occurIn(mask) || TimeCalls.occurIn(TokenSpan.of(mask)))
            .map(
                mask ->
                    " OR ("
                        + before.apply(mask)
                        + "\n) IS DISTINCT FROM ("
                        + after.apply(mask)
                        + "\n)")
            .collect(Collectors.joining());
    return "SELECT 1 FROM (%s) AS %s WHERE %s AND (%s IS NOT TRUE%s) LIMIT 1"
        .formatted(rows, PolicySubqueries.ROW, before.apply(visible), after.apply(visible), masked);
  }

  private String earlier(String expression) {
    return PolicySubqueries.replaceTables(expression, scans::get);
  }

  static Stream<String> expressions(Policy policy) {
    return Stream.concat(
        policy.getRowFiltersList().stream(), policy.getColumnMasksMap().values().stream());
  }

  private static List<String> levels(TableName name) {
    return Stream.concat(name.getNamespaceList().stream(), Stream.of(name.getName())).toList();
  }

  private static String scan(TableName name, long snapshot) {
    return "SELECT * FROM weir."
        + SqlText.table(name.getNamespaceList().toArray(String[]::new), name.getName())
        + (snapshot == OutputAccess.Snapshots.EMPTY
            ? " LIMIT 0"
            : " AT (VERSION => " + snapshot + ")");
  }
}
