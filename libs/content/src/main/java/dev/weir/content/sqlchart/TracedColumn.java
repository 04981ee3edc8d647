package dev.weir.content.sqlchart;

import dev.weir.crds.query.QueryDimension;
import dev.weir.sql.TokenSpan;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The table column whose values, periods or bins a result column holds.
 *
 * @param table {@code namespace.table} or {@code table}
 * @param role null unless the table is joined several times
 */
record TracedColumn(String table, Bucket bucket, @Nullable ColumnRole role) {
  /** Maximum number of nested queries through which a column is traced. */
  private static final int DEPTH_MAX = 20;

  /** Traces an expression of a SELECT through its subqueries; empty if a step computes it. */
  static Optional<TracedColumn> of(TokenSpan expression, Select select) {
    return Bucket.of(expression).flatMap(bucket -> trace(bucket, select, 0));
  }

  QueryDimension asDimension(String name) {
    return new QueryDimension(
        bucket.column().name(), name, bucket.grain(), bucket.binWidth(), null);
  }

  private static Optional<TracedColumn> trace(Bucket bucket, Select select, int depth) {
    Relation relation = Relation.of(bucket.column(), select).orElse(null);
    if (relation == null || depth > DEPTH_MAX) {
      return Optional.empty();
    }
    ColumnRole role = ColumnRole.of(relation, select).orElse(null);
    if (relation.table() != null) {
      return Optional.of(new TracedColumn(relation.table(), bucket, role));
    }
    return Optional.ofNullable(relation.subquery())
        .flatMap(Select.Subquery::parse)
        .flatMap(inner -> within(bucket, inner).flatMap(next -> trace(next, inner, depth + 1)))
        .map(
            found ->
                found.role == null ? new TracedColumn(found.table, found.bucket, role) : found);
  }

  /** Restates a bucket of a subquery's result column in terms of the subquery's own sources. */
  private static Optional<Bucket> within(Bucket outer, Select inner) {
    String name = outer.column().name();
    Optional<Bucket> source =
        inner.selectsAll()
            ? Optional.of(new Bucket(new ColumnReference(null, name), null, null))
            : inner.item(name).flatMap(item -> Bucket.of(item.expression()));
    return outer.isPlain()
        ? source
        : source
            .filter(Bucket::isPlain)
            .map(plain -> new Bucket(plain.column(), outer.grain(), outer.binWidth()));
  }
}
