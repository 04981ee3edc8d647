package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_TEXT;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.weir.engine.analyzer.function.FunctionException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Extracts parts of JSON text as they are written, as PostgreSQL's type json does. Stateless. */
final class JsonText {
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();
  private static final Pattern INDEX = Pattern.compile("[+-]?\\d{1,9}");

  /** Reads one value from a parser that is at its first token. */
  @FunctionalInterface
  interface ValueReader<T> {
    T read(JsonParser parser) throws IOException;
  }

  /**
   * A member of an object or an element of an array.
   *
   * @param text the content of a string, null for JSON's null, and otherwise {@code json}
   */
  private record Child(@Nullable String key, String json, @Nullable String text) {}

  private JsonText() {}

  /** Reads a document, and checks that it is exactly one valid value. */
  static <T> T read(String document, ValueReader<T> reader) {
    try (JsonParser parser = JSON.createParser(document.toCharArray())) {
      if (parser.nextToken() != null) {
        T value = reader.read(parser);
        if (parser.nextToken() == null) {
          return value;
        }
      }
    } catch (IOException expected) {
      // The error below does not quote Jackson, whose messages name its settings.
    }
    throw new FunctionException(
        INVALID_TEXT, "invalid input syntax for type json: " + quote(document));
  }

  /** Reads an array of strings and nulls, which is how a macro passes a list. */
  static List<@Nullable String> strings(String array) {
    List<@Nullable String> strings = new ArrayList<>();
    childrenOf(array).forEach(child -> strings.add(child.text()));
    return strings;
  }

  /**
   * Returns a JSON array that has the key, the JSON and the text of each child.
   *
   * @param kind {@code object} or {@code array}, which the document must be
   */
  static String children(String document, String kind) {
    List<Child> children = childrenOf(document);
    if (!document.stripLeading().startsWith(kind.equals("object") ? "{" : "[")) {
      throw new FunctionException(
          INVALID_PARAMETER,
          "the JSON value is not an " + kind,
          "Check its type with json_typeof.");
    }
    StringBuilder out = new StringBuilder("[");
    for (Child child : children) {
      appendString(out.append(out.length() > 1 ? ",[" : "["), child.key());
      appendString(out.append(','), child.json());
      appendString(out.append(','), child.text());
      out.append(']');
    }
    return out.append(']').toString();
  }

  static @Nullable String find(String document, List<@Nullable String> path) {
    Child found = follow(document, path);
    return found == null ? null : found.json();
  }

  static @Nullable String findText(String document, List<@Nullable String> path) {
    Child found = follow(document, path);
    return found == null ? null : found.text();
  }

  private static @Nullable Child follow(String document, List<@Nullable String> path) {
    return read(document, parser -> follow(parser, document, path, 0));
  }

  /** Reads the current value once, whatever the length of the path. */
  private static @Nullable Child follow(
      JsonParser parser, String document, List<@Nullable String> path, int depth)
      throws IOException {
    if (depth == path.size()) {
      return child(parser, document, null);
    }
    String step = path.get(depth);
    boolean array = parser.currentToken() == JsonToken.START_ARRAY;
    if (step == null || parser.currentToken().isScalarValue() || (array && !isIndex(step))) {
      parser.skipChildren();
      return null;
    }
    // The last match among equal keys counts, and a negative index is known only at the end.
    List<@Nullable Child> candidates = new ArrayList<>();
    while (!parser.nextToken().isStructEnd()) {
      boolean wanted = array || step.equals(parser.currentName());
      if (!array) {
        parser.nextToken();
      }
      if (wanted) {
        candidates.add(follow(parser, document, path, depth + 1));
      } else {
        parser.skipChildren();
      }
    }
    candidates.removeIf(candidate -> !array && candidate == null);
    int index = array ? index(step, candidates.size()) : candidates.size() - 1;
    return index >= 0 && index < candidates.size() ? candidates.get(index) : null;
  }

  /** Removes white space, and the members of objects that are null. */
  static String stripNulls(String document) {
    StringBuilder out = new StringBuilder();
    return read(
        document,
        parser -> {
          stripNulls(parser, out);
          return out.toString();
        });
  }

  private static void stripNulls(JsonParser parser, StringBuilder out) throws IOException {
    JsonToken token = parser.currentToken();
    if (token == JsonToken.VALUE_STRING) {
      appendString(out, parser.getText());
      return;
    }
    int start = out.append(parser.getText()).length();
    while (token.isStructStart() && !parser.nextToken().isStructEnd()) {
      String key = token == JsonToken.START_OBJECT ? parser.currentName() : null;
      if (key == null || parser.nextToken() != JsonToken.VALUE_NULL) {
        out.append(out.length() > start ? "," : "");
        if (key != null) {
          appendString(out, key);
          out.append(':');
        }
        stripNulls(parser, out);
      }
    }
    out.append(token.isStructStart() ? parser.getText() : "");
  }

  static boolean isIndex(String step) {
    return INDEX.matcher(step).matches();
  }

  /** Returns the index that a step denotes, counting a negative one from the end; -1 for a key. */
  static int index(String step, int size) {
    if (!isIndex(step)) {
      return -1;
    }
    int index = Integer.parseInt(step);
    return index < 0 ? size + index : index;
  }

  private static List<Child> childrenOf(String document) {
    return read(
        document,
        parser -> {
          List<Child> children = new ArrayList<>();
          boolean container = parser.currentToken().isStructStart();
          while (container && !parser.nextToken().isStructEnd()) {
            String key = null;
            if (parser.currentToken() == JsonToken.FIELD_NAME) {
              key = parser.currentName();
              parser.nextToken();
            }
            children.add(child(parser, document, key));
          }
          return children;
        });
  }

  private static Child child(JsonParser parser, String document, @Nullable String key)
      throws IOException {
    JsonToken token = parser.currentToken();
    if (token != JsonToken.VALUE_STRING && token.isScalarValue()) {
      return new Child(
          key, parser.getText(), token == JsonToken.VALUE_NULL ? null : parser.getText());
    }
    int start = (int) parser.currentTokenLocation().getCharOffset();
    String content = token == JsonToken.VALUE_STRING ? parser.getText() : null;
    parser.skipChildren();
    String json = document.substring(start, (int) parser.currentLocation().getCharOffset());
    return new Child(key, json, content == null ? json : content);
  }

  /** Appends a JSON string with PostgreSQL's escapes, or null. */
  static void appendString(StringBuilder out, @Nullable String text) {
    if (text == null) {
      out.append("null");
      return;
    }
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int escape = "\"\\\b\f\n\r\t".indexOf(c);
      if (escape >= 0) {
        out.append('\\').append("\"\\bfnrt".charAt(escape));
      } else if (Character.isSurrogate(c)
          && !Character.isSupplementaryCodePoint(
              Character.isHighSurrogate(c) ? text.codePointAt(i) : text.codePointBefore(i + 1))) {
        throw new FunctionException(
            INVALID_TEXT, "invalid input syntax for type json: a Unicode surrogate has no pair");
      } else if (c < ' ') {
        out.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        out.append(c);
      }
    }
    out.append('"');
  }
}
