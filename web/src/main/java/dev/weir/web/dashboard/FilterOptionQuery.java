package dev.weir.web.dashboard;

import dev.weir.content.query.FieldValues;
import dev.weir.content.query.TableName;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterTarget;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query that loads a filter's options from its first target column. Identifiers are quoted, and
 * the user's search text is passed as a parameter. It is valid in the dialects of DuckDB and Trino.
 *
 * @param sql a single SELECT statement
 * @param parameters values for the statement's placeholders
 */
record FilterOptionQuery(String sql, List<@Nullable Object> parameters) {

  static FilterOptionQuery of(Filter filter, String namespace, String text, int limit) {
    FilterTarget target = filter.targets().getFirst();
    TableName table = TableName.of(target.table(), namespace);
    String relation = SqlText.table(table.namespace(), table.name());
    String column = SqlText.name(target.column());
    return filter.type() == FilterType.VALUES
        ? values(column, relation, text, limit)
        : new FilterOptionQuery(
            "SELECT CAST(min("
                + column
                + ") AS VARCHAR), CAST(max("
                + column
                + ") AS VARCHAR) FROM "
                + relation,
            List.of());
  }

  /** Returns the equivalent structured query for a filter whose first target is a model's field. */
  static StructuredQuery ofModel(Filter filter, String text, int limit) {
    FilterTarget target = filter.targets().getFirst();
    List<QueryMeasure> bounds =
        Stream.of(Aggregate.MIN, Aggregate.MAX)
            .map(
                aggregate ->
                    new QueryMeasure(aggregate, target.column(), null, null, null, List.of(), null))
            .toList();
    StructuredQuery range =
        new StructuredQuery(
            null, target.model(), List.of(), bounds, List.of(), List.of(), null, null, null);
    return filter.type() == FilterType.VALUES
        ? FieldValues.query(range, target.column(), text, limit + 1)
        : range;
  }

  /** Selects the most frequent values, with one extra row to detect truncation. */
  private static FilterOptionQuery values(String column, String relation, String text, int limit) {
    String where =
        text.isEmpty()
            ? ""
            : " WHERE strpos(lower(CAST("
                + column
                + " AS VARCHAR)), lower(CAST(? AS VARCHAR))) > 0";
    return new FilterOptionQuery(
        "SELECT CAST("
            + column
            + " AS VARCHAR) AS option_value, count(*) AS option_rows FROM "
            + relation
            + where
            + " GROUP BY 1 ORDER BY option_rows DESC, option_value NULLS LAST LIMIT "
            + (limit + 1),
        text.isEmpty() ? List.of() : List.of(text));
  }
}
