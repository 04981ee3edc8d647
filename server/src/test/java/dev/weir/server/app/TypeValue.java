package dev.weir.server.app;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlType;
import dev.weir.types.Storage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code type-values.txt}.
 *
 * @param column the value's own column in the test's table
 * @param text null for NULL, like {@code postgres}
 */
record TypeValue(
    String column, String type, @Nullable String text, String json, @Nullable String postgres) {
  static List<TypeValue> load() throws IOException {
    List<TypeValue> values = new ArrayList<>();
    Set<String> types = new HashSet<>();
    try (InputStream in = TypeValue.class.getResourceAsStream("type-values.txt")) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (line.isEmpty() || line.startsWith("#")) {
          continue;
        }
        String[] cells = line.split(" \\| ", -1);
        if (types.add(cells[0])) {
          values.add(new TypeValue("c" + values.size(), cells[0], null, "null", null));
        }
        if (!cells[2].equals("null")) {
          values.add(
              new TypeValue(
                  "c" + values.size(),
                  cells[0],
                  cells[1],
                  cells[2],
                  cells[cells.length > 3 ? 3 : 1]));
        }
      }
    }
    return values;
  }

  static String join(List<TypeValue> values, Function<TypeValue, String> item) {
    return values.stream().map(item).collect(Collectors.joining(","));
  }

  /** Returns the query whose only row has the values. */
  static String select(List<TypeValue> values) {
    return "SELECT " + join(values, value -> value.typed() + " AS " + value.column);
  }

  SqlType sqlType() {
    return SqlType.of(type);
  }

  boolean isStorable() {
    Storage storage = SqlType.of(type.replace("[]", "")).storage();
    return sqlType() == SqlType.INTERVAL
        || !(storage instanceof Storage.Unsupported || storage instanceof Storage.Approximated);
  }

  boolean isLossy() {
    return json.equals("lossy");
  }

  boolean isValid() {
    return !isLossy() && !json.equals("invalid");
  }

  String literal() {
    return text == null ? "NULL" : text.startsWith("=") ? text.substring(1) : SqlText.string(text);
  }

  /** Returns an expression of the value's type, or a string if the type cannot hold the value. */
  String typed() {
    return isValid() && sqlType() != SqlType.NULL
        ? "CAST(" + literal() + " AS " + type + ")"
        : literal();
  }

  String jsonInput() {
    return isValid() ? json : new TextNode(text).toString();
  }

  @Override
  public String toString() {
    return type + " " + literal();
  }
}
