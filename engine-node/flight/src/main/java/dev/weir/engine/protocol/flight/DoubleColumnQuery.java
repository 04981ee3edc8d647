package dev.weir.engine.protocol.flight;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlType;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;

/**
 * Does the work of a {@link DoubleColumnSink} in SQL, for the query of a CREATE TABLE AS or COPY
 * TO. Stateless.
 */
final class DoubleColumnQuery {
  private DoubleColumnQuery() {}

  /**
   * Returns the statement with the exact columns of its query converted to DOUBLE where expected.
   *
   * @param columns the query's columns
   * @param expected tests whether a zero-based column must be a DOUBLE
   */
  static String convert(
      String statement, SqlSlice query, List<ResultColumn> columns, IntPredicate expected) {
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
      return statement;
    }
    return statement.substring(0, query.offset())
        + " SELECT %s FROM (%s\n) AS source(%s) ".formatted(items, query.text(), aliases)
        + statement.substring(query.offset() + query.text().length());
  }

  /**
   * DuckDB's casts between DECIMAL and DOUBLE can be off by one bit; those through text are not.
   */
  private static String toDouble(String value, ResultColumn column) {
    String nearest = value + "::VARCHAR::DOUBLE";
    String read = column.type().startsWith("DECIMAL") ? nearest + "::VARCHAR" : nearest;
    String refusal = "pg_op_rounded_column(" + SqlText.string(SqlText.name(column.name())) + ")";
    return "CASE WHEN TRY_CAST(%s AS %s) IS DISTINCT FROM %s THEN %s ELSE %s END"
        .formatted(read, column.type(), value, refusal, nearest);
  }
}
