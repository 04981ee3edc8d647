package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link AuthorLimits} of a macro to the query that calls it. DuckDB expands a macro in
 * place, so any name in its body other than a parameter can refer to a column of that query.
 */
record MacroCallers(Resolution resolution, AuthorLimits authors) {
  /**
   * Throws PERMISSION_DENIED if a macro could read values that are hidden from its authors.
   *
   * @param direct the references of the statement
   */
  void check(List<RelationKey> direct) {
    check(direct, null);
    for (ResolvedView view : resolution.views()) {
      if (view.definition().macro() == null) {
        check(references(view), view);
      }
    }
  }

  private void check(List<RelationKey> direct, @Nullable ResolvedView owner) {
    for (RelationKey call : reach(direct, view -> view.definition().macro() != null)) {
      if (resolution.relations().get(call) instanceof ResolvedView macro
          && macro.definition().macro() != null
          && !macro.authors().isEmpty()
          && macro.definition().statement().root().findAll(Expr.class).stream()
              .anyMatch(each -> mayBeCallersColumn(each, macro))) {
        reach(direct, view -> view != macro).stream()
            .map(resolution.relations()::get)
            .filter(each -> !(each instanceof ResolvedSchemaView))
            .filter(each -> !(each instanceof ResolvedView v && v.definition().macro() != null))
            .forEach(each -> authors.requireSameRows(each.name(), owner, macro));
      }
    }
  }

  /** Returns the keys, and those that they read through the views that {@code enters} accepts. */
  private Set<RelationKey> reach(List<RelationKey> start, Predicate<ResolvedView> enters) {
    Set<RelationKey> found = new LinkedHashSet<>();
    Deque<RelationKey> pending = new ArrayDeque<>(start);
    while (!pending.isEmpty()) {
      RelationKey key = pending.poll();
      if (found.add(key)
          && resolution.relations().get(key) instanceof ResolvedView view
          && enters.test(view)) {
        pending.addAll(references(view));
      }
    }
    return found;
  }

  private List<RelationKey> references(ResolvedView view) {
    return view.definition().statement().references().stream()
        .map(reference -> resolution.key(reference, view))
        .toList();
  }

  private static boolean mayBeCallersColumn(Expr expression, ResolvedView macro) {
    return switch (expression) {
      case Expr.Column column -> column.path().size() > 1 || !isParameter(column, macro);
      // The qualifier of a function can be a column, as in name.upper().
      case Expr.Call call ->
          call.path().size() > 1 && !macro.definition().statement().tables().containsKey(call);
      case Expr.Star star -> !star.qualifier().isEmpty();
      default -> expression instanceof Expr.Positional;
    };
  }

  private static boolean isParameter(Expr.Column column, ResolvedView macro) {
    Stream<String> ofLambdas =
        Stream.<Node>iterate(column, Objects::nonNull, Node::parent)
            .flatMap(
                node ->
                    node instanceof Expr.Lambda lambda && !lambda.arrow()
                        ? lambda.parameters().findAll(Expr.Column.class).stream()
                        : Stream.empty())
            .map(parameter -> parameter.path().getFirst());
    return Stream.concat(macro.definition().macro().names().stream(), ofLambdas)
        .anyMatch(column.path().getFirst()::equalsIgnoreCase);
  }
}
