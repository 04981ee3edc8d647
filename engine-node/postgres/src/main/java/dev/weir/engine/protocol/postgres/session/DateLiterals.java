package dev.weir.engine.protocol.postgres.session;

import dev.weir.sql.EditedText;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the calls with which Superset writes the bounds of a time range, and which DuckDB
 * lacks: {@code TO_DATE} and {@code TO_TIMESTAMP} of an ISO literal.
 */
final class DateLiterals {
  /** The name, the value, the format, and the three symbols around them. */
  private static final int CALL_TOKENS = 6;

  private DateLiterals() {}

  static String translate(String sql) {
    List<EditedText.Edit> edits =
        SqlLexer.stream(sql)
            .filter(token -> token.isWord("TO_DATE") || token.isWord("TO_TIMESTAMP"))
            .flatMap(name -> Stream.ofNullable(cast(TokenSpan.of(sql, name.start(), CALL_TOKENS))))
            .toList();
    return EditedText.of(sql, edits).text();
  }

  private static EditedText.@Nullable Edit cast(TokenSpan call) {
    String type = findType(call);
    if (type == null) {
      return null;
    }
    String cast = "CAST(" + call.get(2).text() + " AS " + type + ")";
    return new EditedText.Edit(call.getFirst().start(), call.getLast().end(), cast);
  }

  private static @Nullable String findType(TokenSpan call) {
    if (call.match("_ ( _ , _ )").isEmpty()) {
      return null;
    }
    String value = call.get(2).text();
    String format = call.get(4).text();
    if (call.getFirst().isWord("TO_DATE")) {
      return format.equals("'YYYY-MM-DD'") && value.matches("'\\d{4}-\\d\\d-\\d\\d'")
          ? "DATE"
          : null;
    }
    return format.equals("'YYYY-MM-DD HH24:MI:SS.US'")
            && value.matches("'\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{6}'")
        ? "TIMESTAMPTZ"
        : null;
  }
}
