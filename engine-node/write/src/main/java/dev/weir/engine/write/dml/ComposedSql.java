package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.StatementSource;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A query composed of fragments of the user's statement and generated SQL. It tracks where each
 * fragment came from, so that an error in the query can be reported at its position in the user's
 * statement. Not thread-safe.
 *
 * <p>Parameters are renumbered, because DuckDB requires consecutive numbers. In a batch execution,
 * each parameter is replaced by a column of {@link ParameterRows}.
 */
public final class ComposedSql {
  private final @Nullable ParameterRows rows;
  private final StringBuilder text = new StringBuilder();
  private final List<Segment> segments = new ArrayList<>();

  /** The query's parameters; each one's number is its one-based position in this list. */
  private final List<Parameter> parameters = new ArrayList<>();

  /** Maps a parameter's index in the user's statement to its number in the composed query. */
  private final Map<Integer, Integer> numbers = new HashMap<>();

  /** A statement parameter: its zero-based index and its first occurrence. */
  private record Parameter(int index, StatementSource statement, int offset, int length) {}

  /**
   * A range of the composed query that was copied from the user's statement, where it starts at
   * {@code offset}.
   */
  private record Segment(int start, int end, StatementSource statement, int offset) {}

  /** Creates a query for a single execution. */
  public ComposedSql() {
    this(null);
  }

  /**
   * @param rows the parameter rows of a batch execution; null for a single execution
   */
  public ComposedSql(@Nullable ParameterRows rows) {
    this.rows = rows;
  }

  public ComposedSql add(String generated) {
    text.append(generated);
    return this;
  }

  public ComposedSql add(SqlSlice slice) {
    int from = 0;
    for (SqlSlice.Parameter parameter : slice.parameters()) {
      addSegment(slice, from, slice.text().substring(from, parameter.offset()));
      addSegment(slice, parameter.offset(), parameterSql(slice, parameter));
      from = parameter.offset() + parameter.length();
    }
    addSegment(slice, from, slice.text().substring(from));
    return this;
  }

  /** Appends the WITH clause of a write statement, if it has one. */
  public ComposedSql add(DataCommand.@Nullable With with) {
    return with == null ? this : add(with.clause()).add("\n");
  }

  /** Appends a value for a column, in parentheses. DEFAULT becomes the column's default. */
  ComposedSql addValue(SqlSlice value, Types.NestedField column, TableLayout layout) {
    return value.isDefault()
        ? add("(" + layout.defaultSql(column) + ")")
        : addGiven(column, layout, () -> add("(").add(value).add("\n)"));
  }

  /**
   * Appends an explicit value. In an identity column, NULL would be taken for DEFAULT, so it fails.
   */
  ComposedSql addGiven(
      Types.NestedField column, TableLayout layout, Supplier<ComposedSql> addValue) {
    if (layout.defaults().findIdentity(column).isEmpty()) {
      return addValue.get();
    }

    add("coalesce(CAST(");
    return addValue
        .get()
        .add(
            " AS %s), weir_null_identity(%s))"
                .formatted(layout.types().inputName(column), SqlText.string(column.name())));
  }

  private void addSegment(SqlSlice slice, int from, String written) {
    int start = text.length();
    text.append(written);
    segments.add(new Segment(start, text.length(), slice.statement(), slice.offset() + from));
  }

  private String parameterSql(SqlSlice slice, SqlSlice.Parameter parameter) {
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
      StatementSource statement, int offset, int length, int index, int given) {
    return statement.error(
        ErrorCode.BAD_REQUEST,
        offset,
        length,
        "parameter " + (index + 1) + " has no value",
        "Supply a value for every parameter; the statement was sent with " + given + " values.");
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

  /**
   * Returns the query's syntax tree.
   *
   * @throws WeirException if the query is invalid, with the position in the user's statement
   */
  Query parse(SessionOpener sessions) {
    try {
      return sessions.parse(text()).root();
    } catch (WeirException failure) {
      throw mapPosition(failure);
    }
  }

  public String text() {
    return text.toString();
  }

  @Nullable ParameterRows rows() {
    return rows;
  }

  /**
   * Returns, for each parameter of the composed query, its zero-based index in the user's
   * statement.
   */
  public List<Integer> indexes() {
    return parameters.stream().map(Parameter::index).toList();
  }

  /**
   * Returns the statement's context with the parameter values reordered for this query.
   *
   * @throws WeirException BAD_REQUEST if a parameter has no value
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

  /**
   * Maps the failure's position to the user's statement, or removes it if it lies in generated SQL.
   */
  public WeirException mapPosition(WeirException failure) {
    SourcePosition position = failure.position();
    if (position == null) {
      return failure;
    }
    int offset = new StatementSource(text()).offset(position);
    for (Segment segment : segments) {
      if (offset >= segment.start() && offset <= segment.end()) {
        int statementOffset = segment.offset() + offset - segment.start();
        return with(failure, segment.statement().position(statementOffset, position.length()));
      }
    }
    return with(failure, null);
  }

  private static WeirException with(WeirException failure, @Nullable SourcePosition position) {
    return new WeirException(
        failure.code(), String.valueOf(failure.getMessage()), failure.hint(), position, failure);
  }
}
