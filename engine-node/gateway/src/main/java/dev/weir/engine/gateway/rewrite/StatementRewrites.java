package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.dialect.Assignments;
import dev.weir.engine.session.QueryContext;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The gateway's rewrites of a statement, in their order. Every later stage, including the result
 * cache and the compute node, sees only their result. A rewrite that does not apply returns its
 * input without parsing it. Thread-safe.
 */
public record StatementRewrites(
    DialectTranslator dialects, ModelExpander models, TimeTravelExpressions times) {

  /**
   * Applies all rewrites and then an action. A failure of either points into the user's text.
   *
   * @param catalog returns the types for the assignments of a request in PostgreSQL's dialect
   */
  public <T> T apply(
      QueryContext context,
      boolean trino,
      Function<QueryRequest, Assignments.Catalog> catalog,
      Function<RewrittenRequest, T> action) {
    return run(
        RewrittenRequest.of(context.request(), trino),
        List.of(
            SequenceRequests::normalize,
            current -> dialects.castAssignments(current, catalog.apply(current.request())),
            dialects::translate,
            current -> models.expand(current, context),
            current -> times.evaluate(current, context)),
        action);
  }

  /** Like {@link #apply}, with only the rewrites that need no catalog. */
  public <T> T translate(QueryRequest request, boolean trino, Function<QueryRequest, T> action) {
    return run(
        RewrittenRequest.of(request, trino),
        List.of(SequenceRequests::normalize, dialects::translate),
        translated -> action.apply(translated.request()));
  }

  private static <T> T run(
      RewrittenRequest written,
      List<UnaryOperator<RewrittenRequest>> rewrites,
      Function<RewrittenRequest, T> action) {
    RewrittenRequest current = written;
    try {
      for (UnaryOperator<RewrittenRequest> rewrite : rewrites) {
        current = rewrite.apply(current);
      }
      return action.apply(current);
    } catch (WeirException failure) {
      throw current.explain(failure);
    }
  }
}
