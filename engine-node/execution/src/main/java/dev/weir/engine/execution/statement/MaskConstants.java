package dev.weir.engine.execution.statement;

import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.types.ColumnTypes;
import dev.weir.types.JsonValues;
import dev.weir.types.LogicalType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Gives a constant mask the logical type of its column, if it is a value of that type. The mask
 * {@code '{}'} would otherwise turn a JSON column into a string, for which operators have another
 * meaning. Stateless.
 */
public final class MaskConstants {
  private MaskConstants() {}

  /**
   * Returns the masks by column name, ignoring case.
   *
   * @param names gives the name of each column in {@code types}
   */
  public static Map<String, String> cast(
      Map<String, String> masks, ColumnTypes types, IntFunction<String> names) {
    Map<String, String> typed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    typed.putAll(masks);
    types
        .byFieldId()
        .forEach(
            (id, type) -> typed.computeIfPresent(names.apply(id), (_, mask) -> cast(mask, type)));
    return typed;
  }

  private static String cast(String mask, LogicalType type) {
    List<Token> tokens = SqlLexer.stream(mask).filter(token -> !token.isSymbolIn("()")).toList();
    if (tokens.size() != 1 || tokens.getFirst().kind() != Token.Kind.STRING) {
      return mask;
    }
    String text = tokens.getFirst().value();
    String value =
        switch (type.kind()) {
          case JSON, JSONB -> JsonValues.isValid(text) ? text : null;
          case ENUM -> type.labels().contains(text) ? text : null;
          case INTERVAL -> IntervalLiteral.findText(text);
          case HUGEINT, SIZED -> null;
        };
    return value == null ? mask : type.decode(SqlText.string(value));
  }
}
