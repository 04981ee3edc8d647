package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.MergeClause;
import dev.weir.engine.execution.duckdb.EngineError;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Implements the ERROR action of a MERGE. Statements may not call DuckDB's {@code error()}, so the
 * action is a cast that cannot succeed, of a string that identifies the clause. Stateless.
 */
final class MergeErrors {
  private static final String MARK = "weir_merge_error_";
  private static final Pattern RAISED =
      Pattern.compile(MARK + "(\\d{1,9}):(.*?)(?:' to INT32.*)?$", Pattern.DOTALL);

  private MergeErrors() {}

  /** Appends an INTEGER expression that fails. */
  static void addFailure(ComposedSql query, int clause, MergeClause.Fail fail) {
    query.add("CAST(concat('" + MARK + clause + ":'");
    if (fail.message() != null) {
      query.add(", (").add(fail.message()).add("\n)");
    }
    query.add(") AS INTEGER)");
  }

  /**
   * Returns the error of the ERROR clause that caused the failure, or else the failure with a hint.
   */
  static WeirException explain(WeirException failure, DataCommand.Merge merge) {
    Throwable root = failure;
    while (root instanceof WeirException) {
      root = root.getCause();
    }
    Matcher raised =
        RAISED.matcher(root instanceof SQLException cause ? EngineError.of(cause).message() : "");
    if (!raised.find() || Integer.parseInt(raised.group(1)) >= merge.clauses().size()) {
      return failure.code() == ErrorCode.VALUE_ERROR && failure.hint() == null
          ? new WeirException(
              failure.code(),
              String.valueOf(failure.getMessage()),
              "Nothing was written. Each value must fit the type of its column: correct the source"
                  + " rows, or skip them with an AND condition.",
              failure.position(),
              failure)
          : failure;
    }
    MergeClause clause = merge.clauses().get(Integer.parseInt(raised.group(1)));
    // The failure omits DuckDB's text if a policy hides values from the caller.
    boolean visible = String.valueOf(failure.getMessage()).contains(MARK);
    return merge
        .source()
        .statement()
        .error(
            ErrorCode.VALUE_ERROR,
            clause.offset(),
            "WHEN".length(),
            "a row reached the clause WHEN "
                + clause.match().keywords()
                + " … THEN ERROR"
                + (visible && !raised.group(2).isEmpty() ? ": " + raised.group(2) : ""),
            "Nothing was written. Correct the source rows, or change the clause.");
  }
}
