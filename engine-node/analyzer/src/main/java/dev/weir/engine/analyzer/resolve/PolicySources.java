package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the table references in a policy's subqueries with the tables that meta sent for them.
 * Stateless.
 */
public final class PolicySources {
  private PolicySources() {}

  /** Returns the row filters and masks. */
  public static Stream<String> expressions(Policy policy) {
    return Stream.concat(
        policy.getRowFiltersList().stream(), policy.getColumnMasksMap().values().stream());
  }

  /** Returns the key of a reference's table; null if the policy may not read it. */
  public static @Nullable RelationKey find(Policy policy, TableReference reference) {
    if (reference.path().size() < 2 || reference.atUnit() != null) {
      return null;
    }
    RelationName written = RelationName.of(reference.path(), "");
    List<RelationName> sent =
        policy.getSourcesList().stream().map(table -> RelationName.of(table.getName())).toList();
    return Stream.of(written, written.folded())
        .filter(sent::contains)
        .findFirst()
        .map(RelationKey::policySource)
        .orElse(null);
  }

  /**
   * Visits each valid filter and mask of a statement that reads tables, with the keys of its
   * references.
   *
   * @param parser returns the syntax tree of {@code SELECT (expression)}, or null if it is invalid
   */
  public static void forEachQuery(
      Resolution resolution,
      Function<String, @Nullable ParsedStatement> parser,
      BiConsumer<ParsedStatement, Function<TableReference, RelationKey>> visitor) {
    for (ResolvedRelation relation : resolution.relations().values()) {
      Policy policy = relation.policy();
      if (policy.getSourcesCount() > 0) {
        expressions(policy)
            .map(parser)
            .filter(Objects::nonNull)
            .filter(
                query -> query.references().stream().allMatch(table -> find(policy, table) != null))
            .forEach(
                query ->
                    visitor.accept(query, table -> Objects.requireNonNull(find(policy, table))));
      }
    }
  }
}
