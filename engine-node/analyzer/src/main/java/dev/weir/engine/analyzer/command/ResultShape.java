package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a statement, as declared before it runs.
 *
 * @param details further columns that an update appends only if it has problems to report
 * @param returnsRows whether a driver receives the rows; otherwise it receives an update count
 * @param tag PostgreSQL's command tag, with {@code #} for the count; null for the statement's kind
 */
public record ResultShape(
    List<ResultColumn> columns,
    List<ResultColumn> details,
    boolean returnsRows,
    @Nullable String tag) {
  static final ResultShape STATUS = value("status");

  /** Declares an update that reports one string. */
  static ResultShape value(String column) {
    return new ResultShape(
        List.of(new ResultColumn(column, "VARCHAR", false)), List.of(), false, null);
  }

  /** Declares an update that reports the number of affected rows. */
  static ResultShape count(String tag) {
    return new ResultShape(
        List.of(new ResultColumn("count", "BIGINT", false)), List.of(), false, tag);
  }

  /** Declares an update with a summary, which drivers omit. */
  static ResultShape summary(String tag, String columns) {
    return new ResultShape(rows(columns).columns(), List.of(), false, tag);
  }

  /** Declares a result set, as in {@code "name, bytes BIGINT"}. The default type is VARCHAR. */
  static ResultShape rows(String columns) {
    return new ResultShape(
        Stream.of(columns.split(", ")).map(ResultShape::column).toList(), List.of(), true, null);
  }

  ResultShape withDetails(String appended) {
    return new ResultShape(columns, rows(appended).columns(), returnsRows, tag);
  }

  private static ResultColumn column(String declaration) {
    String[] words = declaration.split(" ", 2);
    return new ResultColumn(words[0], words.length == 1 ? "VARCHAR" : words[1], true);
  }
}
