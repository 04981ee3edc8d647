package dev.weir.engine.execution.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Simplifies DuckDB's physical plan for display without changing its meaning: moves limits above
 * the projections that they were pushed through, and removes operators that only rename columns or
 * collect results. Stateless.
 */
final class PlanSimplifier {
  private static final Pattern PLAIN_COLUMN = Pattern.compile("#?[\\p{L}\\p{N}_.\" ]+");

  private static final Set<String> WRAPPERS =
      Set.of("RESULT_COLLECTOR", "EXECUTE", "EXPLAIN_ANALYZE", "STREAMING_RESULT_COLLECTOR");

  private PlanSimplifier() {}

  static PlanNode of(PlanNode physical) {
    PlanNode node = physical;
    while (WRAPPERS.contains(node.name()) && node.children().size() == 1) {
      node = node.children().getFirst();
    }
    List<PlanNode> children = new ArrayList<>();
    node.children().forEach(child -> children.add(of(child)));
    node = node.withChildren(children);
    if (!node.isProjection() || children.size() != 1) {
      return node;
    }
    PlanNode child = children.getFirst();
    if (child.isLimit()) {
      return child.withChildren(List.of(of(node.withChildren(child.children()))));
    }
    if (child.isProjection() && isPlain(child)) {
      return of(node.withChildren(child.children()));
    }
    return node;
  }

  /** Returns whether a projection only passes columns through. */
  static boolean isPlain(PlanNode projection) {
    return projection.strings("Projections").stream().allMatch(PlanSimplifier::isPlain);
  }

  static boolean isPlain(String expression) {
    return PLAIN_COLUMN.matcher(expression).matches();
  }
}
