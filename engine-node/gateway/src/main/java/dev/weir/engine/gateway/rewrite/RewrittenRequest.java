package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.EditedText;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A request between two steps of {@link StatementRewrites}. Its text changes only through edits, so
 * that its position map stays complete. Immutable.
 *
 * @param trino whether the request's cluster runs Trino
 * @param differences the warnings about differences from PostgreSQL
 * @param explanation restates a failure that would otherwise describe generated SQL
 */
public record RewrittenRequest(
    QueryRequest request,
    boolean trino,
    PositionMap positions,
    List<String> differences,
    UnaryOperator<WeirException> explanation) {

  static RewrittenRequest of(QueryRequest request, boolean trino) {
    return new RewrittenRequest(
        request, trino, PositionMap.of(request.sql()), List.of(), UnaryOperator.identity());
  }

  String sql() {
    return request.sql();
  }

  /** Adopts edits of {@link #sql}. */
  RewrittenRequest edit(EditedText edited) {
    return withText(positions.then(edited, false));
  }

  /** Like {@link #edit}, for edits that may replace a whole query with its printed syntax tree. */
  RewrittenRequest reprint(EditedText edited) {
    return withText(positions.then(edited, true));
  }

  private RewrittenRequest withText(PositionMap next) {
    return new RewrittenRequest(
        request.withSql(next.edited().text()), trino, next, differences, explanation);
  }

  /** Adopts everything but the text of another request. */
  RewrittenRequest withSettings(QueryRequest other) {
    return new RewrittenRequest(other.withSql(sql()), trino, positions, differences, explanation);
  }

  RewrittenRequest withDifferences(Collection<String> added) {
    List<String> all = Stream.concat(differences.stream(), added.stream()).toList();
    return new RewrittenRequest(request, trino, positions, all, explanation);
  }

  RewrittenRequest withExplanation(UnaryOperator<WeirException> added) {
    return new RewrittenRequest(
        request, trino, positions, differences, failure -> explanation.apply(added.apply(failure)));
  }

  /** Returns a failure of this request in terms of the statement that the user wrote. */
  WeirException explain(WeirException failure) {
    return positions.locate(explanation.apply(failure));
  }
}
