package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_TEXT;
import static dev.weir.engine.analyzer.function.FunctionException.NULL_NOT_ALLOWED;
import static dev.weir.engine.analyzer.function.FunctionException.OUT_OF_RANGE;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.weir.engine.analyzer.function.FunctionException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value as PostgreSQL's type jsonb holds it: an object has the last value of each key, and
 * sorts its keys by length. Changed in place; not thread-safe.
 */
sealed interface Jsonb {
  /** The maximum size of a number's exponent, because the number is printed without one. */
  int EXPONENT_MAX = 1_000;

  Comparator<byte[]> KEY_ORDER =
      Comparator.<byte[]>comparingInt(bytes -> bytes.length).thenComparing(Arrays::compareUnsigned);

  /** A string, number, boolean or null, as JSON text. */
  record Scalar(String json) implements Jsonb {}

  /** An array. */
  record Elements(List<Jsonb> values) implements Jsonb {}

  /** An object. */
  record Members(Map<String, Jsonb> values) implements Jsonb {}

  /** The operations of {@code jsonb_set} and {@code jsonb_insert}. */
  enum Change {
    SET,
    REPLACE,
    INSERT_BEFORE,
    INSERT_AFTER
  }

  static Jsonb parse(String document) {
    return JsonText.read(document, parser -> read(parser, new long[1]));
  }

  /**
   * @param digits counts the digits of the numbers so far, which exponents can multiply
   */
  private static Jsonb read(JsonParser parser, long[] digits) throws IOException {
    switch (parser.currentToken()) {
      case START_OBJECT -> {
        Map<String, Jsonb> members = new HashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
          String key = parser.currentName();
          parser.nextToken();
          members.put(key, read(parser, digits));
        }
        return new Members(members);
      }
      case START_ARRAY -> {
        List<Jsonb> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          elements.add(read(parser, digits));
        }
        return new Elements(elements);
      }
      case VALUE_STRING -> {
        StringBuilder json = new StringBuilder();
        JsonText.appendString(json, parser.getText());
        return new Scalar(json.toString());
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
        String number = plain(parser.getText());
        digits[0] += number.length();
        JavaFunction.requireResultLength(digits[0]);
        return new Scalar(number);
      }
      default -> {
        return new Scalar(parser.getText());
      }
    }
  }

  private static String plain(String number) {
    int exponent = Math.max(number.indexOf('e'), number.indexOf('E'));
    if (exponent >= 0
        && Math.abs(Double.parseDouble(number.substring(exponent + 1))) > EXPONENT_MAX) {
      throw new FunctionException(
          OUT_OF_RANGE, "the JSON number " + quote(number) + " is out of range");
    }
    return new BigDecimal(number).toPlainString();
  }

  default String print(boolean pretty) {
    StringBuilder out = new StringBuilder();
    print(out, pretty ? 0 : -1);
    return out.toString();
  }

  /**
   * @param level the depth of indentation; negative for one line
   */
  private void print(StringBuilder out, int level) {
    JavaFunction.requireResultLength(out.length());
    int inner = level < 0 ? level : level + 1;
    switch (this) {
      case Scalar scalar -> out.append(scalar.json());
      case Elements array -> {
        int start = out.append('[').length();
        for (Jsonb element : array.values()) {
          separate(out, out.length() > start, inner);
          element.print(out, inner);
        }
        separate(out, false, level);
        out.append(']');
      }
      case Members object -> {
        int start = out.append('{').length();
        Map<byte[], Map.Entry<String, Jsonb>> sorted = new TreeMap<>(KEY_ORDER);
        object
            .values()
            .entrySet()
            .forEach(
                member -> sorted.put(member.getKey().getBytes(StandardCharsets.UTF_8), member));
        for (Map.Entry<String, Jsonb> member : sorted.values()) {
          separate(out, out.length() > start, inner);
          JsonText.appendString(out, member.getKey());
          member.getValue().print(out.append(": "), inner);
        }
        separate(out, false, level);
        out.append('}');
      }
    }
  }

  private static void separate(StringBuilder out, boolean comma, int level) {
    out.append(!comma ? "" : level < 0 ? ", " : ",");
    if (level >= 0) {
      out.append('\n').repeat(' ', 4 * level);
    }
  }

  default Jsonb stripNulls() {
    switch (this) {
      case Scalar _ -> {}
      case Elements array -> array.values().replaceAll(Jsonb::stripNulls);
      case Members object -> {
        object.values().values().removeIf(new Scalar("null")::equals);
        object.values().replaceAll((_, value) -> value.stripNulls());
      }
    }
    return this;
  }

  /** Changes the value at a path. Nothing changes if an earlier step of the path is missing. */
  default Jsonb change(List<@Nullable String> path, Jsonb value, Change change) {
    if (this instanceof Scalar) {
      throw new FunctionException(INVALID_PARAMETER, "cannot set path in scalar");
    }
    Jsonb current = this;
    for (int i = 0; i < path.size() && current != null; i++) {
      String step = path.get(i);
      if (step == null) {
        throw new FunctionException(
            NULL_NOT_ALLOWED, "path element at position " + (i + 1) + " is null");
      }
      boolean last = i == path.size() - 1;
      if (current instanceof Members object) {
        current = object.values().get(step);
        if (last) {
          changeMember(object.values(), step, value, change);
        }
      } else if (current instanceof Elements array) {
        if (!JsonText.isIndex(step)) {
          throw new FunctionException(
              INVALID_TEXT,
              "path element at position " + (i + 1) + " is not an integer: " + quote(step));
        }
        int index = JsonText.index(step, array.values().size());
        current = index >= 0 && index < array.values().size() ? array.values().get(index) : null;
        if (last) {
          changeElement(array.values(), index, value, change);
        }
      }
    }
    return this;
  }

  private static void changeMember(
      Map<String, Jsonb> members, String key, Jsonb value, Change change) {
    if (change == Change.REPLACE) {
      members.replace(key, value);
    } else if (members.put(key, value) != null && change != Change.SET) {
      throw new FunctionException(
          INVALID_PARAMETER, "cannot replace existing key", "Use jsonb_set to replace a value.");
    }
  }

  private static void changeElement(List<Jsonb> elements, int index, Jsonb value, Change change) {
    boolean exists = index >= 0 && index < elements.size();
    if (exists && (change == Change.SET || change == Change.REPLACE)) {
      elements.set(index, value);
    } else if (change != Change.REPLACE) {
      int after = exists && change == Change.INSERT_AFTER ? 1 : 0;
      elements.add(Math.clamp(index + (long) after, 0, elements.size()), value);
    }
  }
}
