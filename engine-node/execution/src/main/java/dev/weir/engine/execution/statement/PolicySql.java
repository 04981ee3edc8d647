package dev.weir.engine.execution.statement;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.PolicySources;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.sql.EditedText;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Generates the SQL of the row filters and masks of one statement. The tables of their subqueries
 * become inline scans, so the statement has no name by which it could read or shadow them. Not
 * thread-safe.
 */
final class PolicySql {
  private final PolicyExpressions policies;
  private final Resolution resolution;
  private final Function<RelationKey, String> scans;
  private final Consumer<String> checks;

  /**
   * @param scans returns the query for a policy source
   * @param checks receives the queries that must bind before the generated SQL is used
   */
  PolicySql(
      PolicyExpressions policies,
      Resolution resolution,
      Function<RelationKey, String> scans,
      Consumer<String> checks) {
    this.policies = policies;
    this.resolution = resolution;
    this.scans = scans;
    this.checks = checks;
  }

  /** Returns the mask of each masked column, by its name in any case. */
  Map<String, String> masks(ResolvedRelation relation) {
    return policies.masks(relation.name(), relation.policy(), mask -> print(relation, mask));
  }

  /**
   * Returns the query for the visible rows.
   *
   * @param columns the select list, with the {@link #masks}
   * @param rows a FROM item with all rows
   */
  String select(ResolvedRelation relation, String columns, String rows) {
    Policy policy = relation.policy();
    String predicate =
        policies.predicate(relation.name(), policy, filter -> print(relation, filter));
    String from = rows;
    if (PolicySources.expressions(policy).anyMatch(PolicySubqueries::occurIn)) {
      checks.accept(PolicySubqueries.scopeCheck(columns + ", " + predicate, rows));
      from = "(SELECT * FROM " + rows + ") AS " + PolicySubqueries.ROW;
    }
    return "SELECT "
        + columns
        + " FROM "
        + from
        + (predicate.isEmpty() ? "" : " WHERE (" + predicate + ")");
  }

  private String print(ResolvedRelation relation, ParsedStatement expression) {
    String text = expression.text().text();
    List<EditedText.Edit> edits = new ArrayList<>();

    List<String> columns = new ArrayList<>(relation.columns());
    for (TableReference table : expression.references()) {
      RelationKey key = Objects.requireNonNull(PolicySources.find(relation.policy(), table));
      columns.addAll(resolution.relations().get(key).columns());
      String scan = scans.apply(key);
      String alias = table.alias().isEmpty() ? " AS " + SqlText.name(table.path().getLast()) : "";
      edits.addAll(ReferenceEdits.of(text, table, "(" + scan + ")" + alias));
    }
    edits.addAll(PolicyTime.edits(text, name -> columns.stream().anyMatch(name::equalsIgnoreCase)));
    return EditedText.of(text, edits).text().substring("SELECT ".length());
  }
}
