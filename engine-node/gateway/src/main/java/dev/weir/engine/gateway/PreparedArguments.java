package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.gateway.rewrite.StatementRewrites;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Binds the arguments of EXECUTE. A literal becomes a parameter value. One query evaluates the
 * other expressions, so that each has a single value and cannot refer to the statement's columns.
 * Thread-safe.
 */
record PreparedArguments(EngineGateway gateway, StatementRewrites rewrites) {
  /**
   * Returns the request that runs the prepared statement.
   *
   * @param canceller stops the evaluation; null to determine only the types of the expressions
   */
  QueryRequest bind(
      QueryRequest request,
      PreparedText statement,
      List<String> written,
      @Nullable QueryCanceller canceller) {
    List<TokenSpan> arguments = statement.match(written);
    requireNoParameters(request, arguments);
    List<@Nullable Object> values = new ArrayList<>();
    Map<Integer, String> types = new HashMap<>();
    List<Integer> computed = new ArrayList<>();
    StringJoiner select = new StringJoiner(", ", "SELECT ", "");
    for (TokenSpan argument : arguments) {
      Object literal = findLiteral(argument);
      if (literal == null && !argument.text().equalsIgnoreCase("NULL")) {
        select.add("(" + argument.text() + ") AS weir_argument_" + computed.size());
        computed.add(values.size());
      }
      if (literal instanceof Long number && number.intValue() == number) {
        types.put(values.size(), "INTEGER");
      }
      values.add(literal);
    }

    if (!computed.isEmpty()) {
      QueryRequest query =
          rewrites.translate(
              request.withSql(select.toString()).withFilters(List.of()).withRowsMax(0),
              gateway.usesTrino(request),
              translated -> translated);
      List<ResultColumn> columns = gateway.describe(query).columns();
      List<@Nullable String> row =
          canceller == null
              ? Collections.nCopies(computed.size(), null)
              : evaluate(query, computed.size(), canceller);
      for (int i = 0; i < computed.size(); i++) {
        // FLOAT has 64 bits in PostgreSQL's dialect.
        types.put(computed.get(i), columns.get(i).type().replaceFirst("^FLOAT", "REAL"));
        values.set(computed.get(i), row.get(i));
      }
    }
    return statement.applyTo(request, types).withParameters(values);
  }

  private static void requireNoParameters(QueryRequest request, List<TokenSpan> arguments) {
    if (!request.parameters().isEmpty()
        || arguments.stream()
            .flatMap(TokenSpan::stream)
            .anyMatch(token -> token.kind() == Token.Kind.PARAMETER)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "EXECUTE cannot have parameters of its own",
          "Write the values as arguments, or send the statement itself with its parameters.");
    }
  }

  private static @Nullable Object findLiteral(TokenSpan argument) {
    String text = argument.text();
    if (argument.size() == 1 && argument.getFirst().kind() == Token.Kind.STRING) {
      return argument.getFirst().value();
    }
    if (text.matches("(?i)true|false")) {
      return Boolean.valueOf(text);
    }
    return text.matches("-?\\d{1,19}") && new BigInteger(text).bitLength() < Long.SIZE
        ? Long.valueOf(text)
        : null;
  }

  private List<@Nullable String> evaluate(QueryRequest query, int count, QueryCanceller canceller) {
    String sql =
        IntStream.range(0, count)
            .mapToObj(i -> "CAST(weir_argument_" + i + " AS VARCHAR)")
            .collect(Collectors.joining(", ", "SELECT ", " FROM (" + query.sql() + ") LIMIT 2"));
    Strings strings = new Strings(new ArrayList<>());
    try {
      gateway.stream(
          query.withSql(sql).withoutCache(), strings, handle -> cancelWith(canceller, handle));
    } finally {
      canceller.leaveSession();
    }
    if (strings.values().size() != count) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "an argument of EXECUTE does not have exactly one value",
          "Pass a single value or a list.");
    }
    return strings.values();
  }

  private static void cancelWith(QueryCanceller canceller, QueryHandle evaluation) {
    try {
      canceller.enterSession(evaluation::cancel);
    } catch (WeirException cancelled) {
      // The evaluation is registered, so it must still reach a final state.
      evaluation.cancel();
    }
  }

  /** Collects the values of all rows. */
  private record Strings(List<@Nullable String> values) implements BatchSink {
    @Override
    public void start(Schema schema) {}

    @Override
    public void batch(VectorSchemaRoot batch) {
      for (int row = 0; row < batch.getRowCount(); row++) {
        for (FieldVector column : batch.getFieldVectors()) {
          values.add(Objects.toString(column.getObject(row), null));
        }
      }
    }
  }
}
