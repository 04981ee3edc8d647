package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.type.DataRows;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.types.PgType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the arguments of EXECUTE. A literal is read like a parameter in the text format, and
 * the other expressions take one query.
 */
record Arguments(SessionState session, ClientChannel client) {

  /** Returns the parameter values of a statement whose types are known. */
  List<PgValue> evaluate(ClientStatement.Execute execute, Prepared statement) throws IOException {
    List<String> arguments = execute.arguments();
    if (arguments.size() != statement.parameterCount()) {
      throw new PgException(
          SqlState.SYNTAX_ERROR,
          "wrong number of parameters for prepared statement \"" + execute.name() + "\"",
          "Give " + statement.parameterCount() + " values instead of " + arguments.size() + ".");
    }
    List<byte @Nullable []> texts = new ArrayList<>();
    List<Integer> computed = new ArrayList<>();
    StringJoiner query = new StringJoiner(", ", "SELECT ", " LIMIT 2");
    for (int i = 0; i < arguments.size(); i++) {
      PgType type = typeOf(statement, i);
      TokenSpan argument = TokenSpan.of(arguments.get(i));
      String literal = findLiteral(argument, type);
      texts.add(literal == null ? null : literal.getBytes(StandardCharsets.UTF_8));
      if (literal == null && !(argument.size() == 1 && argument.is(0, "NULL"))) {
        computed.add(i);
        // A numeric parameter retains all digits of its value.
        query.add(
            type == PgType.NUMERIC || type == PgType.NUMERIC_ARRAY
                ? "(" + argument.text() + ")"
                : "CAST((" + argument.text() + ") AS " + type.engineType() + ")");
      }
    }
    if (!computed.isEmpty()) {
      ByteBuffer row = run(query.toString());
      for (int index : computed) {
        int length = row.getInt();
        byte[] text = new byte[Math.max(0, length)];
        row.get(text);
        texts.set(index, length < 0 ? null : text);
      }
    }
    ValueDecoder decoder = session.decoder();
    List<PgValue> values = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      values.add(decoder.decode(texts.get(i), typeOf(statement, i), false));
    }
    return values.subList(0, statement.usedCount());
  }

  private static PgType typeOf(Prepared statement, int index) {
    return PgType.find(statement.oid(index)).orElse(PgType.TEXT);
  }

  private static @Nullable String findLiteral(TokenSpan argument, PgType type) {
    Token last = argument.getLast();
    if (argument.size() == 1 && last.kind() == Token.Kind.STRING) {
      return last.hasUnicodeEscape() ? null : last.value();
    }
    String pattern =
        switch (type) {
          case BOOL -> "(?i)true|false";
          case INT2, INT4, INT8, OID -> "-?\\d+";
          case FLOAT4, FLOAT8, NUMERIC -> "-?\\d+(\\.\\d+)?";
          default -> null;
        };
    return pattern != null && argument.text().matches(pattern) ? argument.text() : null;
  }

  /** Returns the values of the query's row, each after its length. */
  private ByteBuffer run(String query) throws IOException {
    MessageBuffer row = new MessageBuffer();
    RowSink sink =
        new RowSink(
            row,
            (full, waitNanos) -> true,
            columns -> batch -> DataRows.fields(batch, columns, Formats.TEXT, session.timeZone()));
    session
        .services()
        .executor()
        .execute(new PgRequest(query, List.of(), session, client.cancellation()::onCancel), sink);
    if (sink.rows() != 1) {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a parameter of EXECUTE cannot return several rows",
          "Pass a single value or an array.");
    }
    return ByteBuffer.wrap(row.array(), Short.BYTES, row.size() - Short.BYTES);
  }
}
