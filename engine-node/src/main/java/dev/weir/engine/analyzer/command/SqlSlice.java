package dev.weir.engine.analyzer.command;

import dev.weir.contracts.script.StatementText;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A part of a statement that only the SQL engine understands: a query or an expression. It is kept
 * as text, never rewritten but for the values of its parameters. Immutable.
 *
 * @param statement where it was cut from
 * @param offset of its first UTF-16 unit in the statement
 * @param text as written, without a trailing semicolon
 * @param parameters the {@code ?} and {@code $1} in it, in order
 */
public record SqlSlice(
    StatementText statement, int offset, String text, List<Parameter> parameters) {

  /** The text from {@code start} to {@code end}, exclusive, with the parameters in it. */
  public SqlSlice part(int start, int end) {
    int found =
        Collections.binarySearch(
            parameters, new Parameter(start, 0, 0), Comparator.comparingInt(Parameter::offset));
    List<Parameter> inside =
        parameters.subList(found < 0 ? -found - 1 : found, parameters.size()).stream()
            .takeWhile(each -> each.offset() < end)
            .map(each -> new Parameter(each.offset() - start, each.length(), each.index()))
            .toList();
    return new SqlSlice(statement, offset + start, text.substring(start, end), inside);
  }

  /**
   * A placeholder of a value.
   *
   * @param offset in the slice
   * @param length of the placeholder
   * @param index of the value, from 0
   */
  public record Parameter(int offset, int length, int index) {}
}
