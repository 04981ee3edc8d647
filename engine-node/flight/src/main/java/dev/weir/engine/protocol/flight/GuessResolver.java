package dev.weir.engine.protocol.flight;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which {@link GuessedDoubles} of a parameter row are read as longs. The type of a query's
 * column or of a new table's column must not depend on whether a value happens to be whole.
 * Thread-safe.
 */
final class GuessResolver {
  private final Function<QueryRequest, Descriptor> parser;
  private final Function<QueryRequest, StatementDescription> describer;

  /**
   * @param doubleColumns the zero-based columns that a {@link DoubleColumnSink} or {@link
   *     #retainDoubles} must convert back to DOUBLE
   */
  record Resolution(GuessedDoubles longs, List<Integer> doubleColumns) {
    static final Resolution UNCHANGED = new Resolution(GuessedDoubles.NONE, List.of());
  }

  GuessResolver(
      Function<QueryRequest, Descriptor> parser,
      Function<QueryRequest, StatementDescription> describer) {
    this.parser = parser;
    this.describer = describer;
  }

  /**
   * @param whole the guessed parameters that are whole numbers
   * @param request returns the statement with the values as the client sent them
   */
  Resolution resolve(GuessedDoubles whole, Supplier<QueryRequest> request) {
    if (whole.indexes().isEmpty()) {
      return Resolution.UNCHANGED;
    }
    QueryRequest sent = request.get();
    Descriptor statement = parser.apply(sent);
    if (changesRows(statement)) {
      return new Resolution(whole, List.of());
    }
    if (!statement.result().returnsRows()
        && statement.execution().sources().expressions().size() != 1) {
      return Resolution.UNCHANGED;
    }
    List<@Nullable Object> values = sent.parameters();
    List<String> types = findColumnTypes(statement, sent);
    List<Integer> doubles =
        statement.result().returnsRows()
            ? findAdvertisedDoubles(statement, sent, whole, types)
            : listDoubles(types);
    GuessedDoubles longs =
        whole.retain(
            candidates ->
                matches(
                    findColumnTypes(statement, sent.withParameters(candidates.toLongs(values))),
                    types,
                    doubles));
    return new Resolution(longs, doubles);
  }

  /**
   * Returns a CREATE TABLE AS or COPY TO whose query converts columns back to DOUBLE.
   *
   * @param request the statement with the resolved values
   * @param expected tests whether a column is among the resolution's {@code doubleColumns}
   */
  QueryRequest retainDoubles(QueryRequest request, IntPredicate expected) {
    Descriptor statement = parser.apply(request);
    List<ResultColumn> columns = describer.apply(sourceOf(statement, request)).columns();
    return DoubleColumnQuery.convert(queryOf(statement), columns, expected)
        .map(request::withSql)
        .orElse(request);
  }

  private List<Integer> findAdvertisedDoubles(
      Descriptor statement, QueryRequest sent, GuessedDoubles whole, List<String> types) {
    if (statement.effect() != StatementEffect.READ_ONLY) {
      return List.of();
    }
    // A NULL has no type, but the client expects the columns that a double gives.
    List<@Nullable Object> typed = whole.withoutNulls(sent.parameters());
    return listDoubles(
        typed.equals(sent.parameters())
            ? types
            : findColumnTypes(statement, sent.withParameters(typed)));
  }

  private static boolean changesRows(Descriptor statement) {
    return statement.target() instanceof Target.Table table
        && (table.change() == Target.Change.ROWS || table.change() == Target.Change.MATCHING_ROWS);
  }

  private List<String> findColumnTypes(Descriptor statement, QueryRequest request) {
    QueryRequest query = statement.result().returnsRows() ? request : sourceOf(statement, request);
    return describer.apply(query).columns().stream().map(ResultColumn::type).toList();
  }

  /** Returns the query of a CREATE TABLE AS or COPY TO, which may skip parameter numbers. */
  private static QueryRequest sourceOf(Descriptor statement, QueryRequest request) {
    ComposedSql query = new ComposedSql().add(queryOf(statement));
    List<@Nullable Object> values = new ArrayList<>();
    query.indexes().forEach(index -> values.add(request.parameters().get(index)));
    return request.withSql(query.text()).withParameters(values);
  }

  private static SqlSlice queryOf(Descriptor statement) {
    return statement.execution().sources().expressions().getFirst();
  }

  private static List<Integer> listDoubles(List<String> types) {
    return IntStream.range(0, types.size())
        .filter(column -> SqlType.of(types.get(column)) == SqlType.DOUBLE)
        .boxed()
        .toList();
  }

  private static boolean matches(
      List<String> actual, List<String> expected, List<Integer> doubles) {
    return actual.size() == expected.size()
        && IntStream.range(0, actual.size())
            .allMatch(
                column ->
                    actual.get(column).equals(expected.get(column))
                        || (doubles.contains(column)
                            && SqlType.of(actual.get(column)).isExactNumber()));
  }
}
