package dev.weir.engine.protocol.flight;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntPredicate;

/**
 * Does the work of a {@link DoubleColumnSink} in SQL, for the query of a CREATE TABLE AS or COPY
 * TO. Stateless.
 */
final class DoubleColumnQuery {
  private DoubleColumnQuery() {}

  /**
   * Returns the statement that encloses a query, with the query's exact columns converted to DOUBLE
   * where expected. Empty if there is nothing to convert.
   *
   * @param columns the query's columns
   * @param expected tests whether a zero-based column must be a DOUBLE
   */
  static Optional<String> convert(
      SqlSlice query, List<ResultColumn> columns, IntPredicate expected) {
    StringJoiner aliases = new StringJoiner(", ");
    StringJoiner items = new StringJoiner(", ");
    boolean converts = false;
    for (int i = 0; i < columns.size(); i++) {
      ResultColumn column = columns.get(i);
      String alias = "source.c" + i;
      boolean exact = expected.test(i) && SqlType.of(column.type()).isExactNumber();
      converts |= exact;
      aliases.add("c" + i);
      items.add((exact ? toDouble(alias, column) : alias) + " AS " + SqlText.name(column.name()));
    }
    if (!converts) {
      return Optional.empty();
    }
    // The offset refers to this text, which can differ from the request's.
    String statement = query.statement().sql();
    return Optional.of(
        statement.substring(0, query.offset())
            + " SELECT %s %s FROM (%s\n) AS source(%s) "
                .formatted(items, findIntoClause(query), query.text(), aliases)
            + statement.substring(query.offset() + query.text().length()));
  }

  /** Returns the clause that is blank in the query of {@code SELECT … INTO}, or an empty string. */
  private static String findIntoClause(SqlSlice query) {
    String statement = query.statement().sql();
    for (int last = query.text().length() - 1; last >= 0; last--) {
      if (query.text().charAt(last) != statement.charAt(query.offset() + last)) {
        return statement.substring(MainKeyword.of(statement).start(), query.offset() + last + 1);
      }
    }
    return "";
  }

  /**
   * DuckDB's casts between DECIMAL and DOUBLE can be off by one bit; those through text are not.
   */
  private static String toDouble(String value, ResultColumn column) {
    String nearest = value + "::VARCHAR::DOUBLE";
    String fitsLong = "abs(%s) <= pow(2, 63) AND %s = trunc(%2$s)".formatted(nearest, value);
    String read =
        "CASE WHEN %s THEN %2$s::HUGEINT::VARCHAR ELSE %2$s::VARCHAR END"
            .formatted(fitsLong, nearest);
    String refusal = "pg_op_rounded_column(" + SqlText.string(SqlText.name(column.name())) + ")";
    return "CASE WHEN TRY_CAST(%s AS %s) IS DISTINCT FROM %s THEN %s ELSE %s END"
        .formatted(read, column.type(), value, refusal, nearest);
  }
}
