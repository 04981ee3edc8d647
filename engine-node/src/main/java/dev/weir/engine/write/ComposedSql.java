package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.StatementText;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.session.QueryContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A query made of slices of a statement and text of our own, that remembers where each slice
 * stands, so that a failure in the query is told by its place in the statement. Not thread-safe.
 *
 * <p>The parameters of the slices are numbered anew: the engine wants them without gaps. With rows
 * of parameters they are columns of those.
 */
public final class ComposedSql {
  private final @Nullable ParameterRows rows;
  private final StringBuilder text = new StringBuilder();
  private final List<Part> parts = new ArrayList<>();

  /** Those of the query are numbered by their place here, from 1. */
  private final List<Parameter> parameters = new ArrayList<>();

  /** Number in the query by index in the statement. */
  private final Map<Integer, Integer> numbers = new HashMap<>();

  /** A parameter of the statement, by its number from 0, and where it stands first. */
  private record Parameter(int index, StatementText statement, int offset, int length) {}

  /** Text that stands in the statement at {@code offset} as well. */
  private record Part(int start, int end, StatementText statement, int offset) {}

  /** For a statement that has its parameters once. */
  public ComposedSql() {
    this(null);
  }

  /**
   * @param rows null: the statement has its parameters once
   */
  public ComposedSql(@Nullable ParameterRows rows) {
    this.rows = rows;
  }

  public ComposedSql add(String own) {
    text.append(own);
    return this;
  }

  public ComposedSql add(SqlSlice slice) {
    int from = 0;
    for (SqlSlice.Parameter parameter : slice.parameters()) {
      addPart(slice, from, slice.text().substring(from, parameter.offset()));
      addPart(slice, parameter.offset(), written(slice, parameter));
      from = parameter.offset() + parameter.length();
    }
    addPart(slice, from, slice.text().substring(from));
    return this;
  }

  private void addPart(SqlSlice slice, int from, String written) {
    int start = text.length();
    text.append(written);
    parts.add(new Part(start, text.length(), slice.statement(), slice.offset() + from));
  }

  private String written(SqlSlice slice, SqlSlice.Parameter parameter) {
    if (rows == null) {
      return "$" + numberOf(slice, parameter);
    }
    if (parameter.index() >= rows.types().size()) {
      throw missing(
          slice.statement(),
          slice.offset() + parameter.offset(),
          parameter.length(),
          parameter.index(),
          rows.types().size());
    }
    return ParameterRows.column(parameter.index());
  }

  private static WeirException missing(
      StatementText statement, int offset, int length, int index, int given) {
    return statement.error(
        ErrorCode.BAD_REQUEST,
        offset,
        length,
        "parameter " + (index + 1) + " has no value",
        "The statement was sent with " + given + " values.");
  }

  private int numberOf(SqlSlice slice, SqlSlice.Parameter parameter) {
    Integer known = numbers.putIfAbsent(parameter.index(), parameters.size() + 1);
    if (known != null) {
      return known;
    }
    parameters.add(
        new Parameter(
            parameter.index(),
            slice.statement(),
            slice.offset() + parameter.offset(),
            parameter.length()));
    return parameters.size();
  }

  String text() {
    return text.toString();
  }

  @Nullable ParameterRows rows() {
    return rows;
  }

  /** Which parameter of the statement each one of the query is, from 0. */
  List<Integer> indexes() {
    return parameters.stream().map(Parameter::index).toList();
  }

  /**
   * The statement's context for the query, whose parameters have their values by their own numbers.
   *
   * @throws WeirException BAD_REQUEST when one has no value
   */
  public QueryContext bind(QueryContext context) {
    List<@Nullable Object> given = context.request().parameters();
    List<@Nullable Object> values = new ArrayList<>();
    for (Parameter parameter : parameters) {
      if (parameter.index() >= given.size()) {
        throw missing(
            parameter.statement(),
            parameter.offset(),
            parameter.length(),
            parameter.index(),
            given.size());
      }
      values.add(given.get(parameter.index()));
    }
    return context.withParameters(values);
  }

  /** The failure with its place in the statement; without a place when it is in text of our own. */
  WeirException placed(WeirException failure) {
    SourcePosition position = failure.position();
    if (position == null) {
      return failure;
    }
    int offset = new StatementText(text()).offset(position);
    for (Part part : parts) {
      if (offset >= part.start() && offset <= part.end()) {
        int place = part.offset() + offset - part.start();
        return with(failure, part.statement().position(place, position.length()));
      }
    }
    return with(failure, null);
  }

  private static WeirException with(WeirException failure, @Nullable SourcePosition position) {
    return new WeirException(
        failure.code(), String.valueOf(failure.getMessage()), failure.hint(), position, failure);
  }
}
