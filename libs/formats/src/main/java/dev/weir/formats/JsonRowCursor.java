package dev.weir.formats;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.weir.contracts.error.Excerpts;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.TextSource;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads one row for each JSON object. Nested values remain JSON. */
final class JsonRowCursor implements RowCursor {
  private final JsonParser parser;
  private final Map<String, Integer> columns;
  private final @Nullable String[] values;
  private final boolean[] strings;
  private final boolean[] numbers;
  private long remaining;
  private long line;

  JsonRowCursor(TextSource source, Map<String, Integer> columns, int width, long count)
      throws IOException {
    this.parser = JsonObjects.JSON.createParser(source.reader());
    this.columns = columns;
    this.values = new String[width];
    this.strings = new boolean[width];
    this.numbers = new boolean[width];
    this.remaining = count;
  }

  @Override
  public boolean next() throws IOException {
    if (remaining-- <= 0 || !JsonObjects.nextObject(parser)) {
      return false;
    }
    line = parser.currentTokenLocation().getLineNr();
    Arrays.fill(values, null);
    Arrays.fill(strings, false);
    Arrays.fill(numbers, false);
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      int column = Objects.requireNonNull(columns.get(parser.currentName()));
      JsonToken token = parser.nextToken();
      strings[column] = token == JsonToken.VALUE_STRING;
      numbers[column] = token.isNumeric();
      values[column] =
          switch (token) {
            case VALUE_NULL -> null;
            case START_OBJECT, START_ARRAY -> nested(parser);
            default -> parser.getText();
          };
    }
    return true;
  }

  /** Returns the array or object that starts at the current token, as compact JSON. */
  static String nested(JsonParser parser) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JsonObjects.JSON.createGenerator(text)) {
      int depth = 0;
      do {
        JsonToken token = parser.currentToken();
        depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        if (token.isNumeric()) {
          // Copy the number as written: converting it to a double would round it and quote NaN.
          out.writeNumber(parser.getText());
        } else {
          out.copyCurrentEvent(parser);
        }
      } while (depth > 0 && parser.nextToken() != null);
    }
    return text.toString();
  }

  @Override
  public long line() {
    return line;
  }

  @Override
  public int size() {
    return values.length;
  }

  @Override
  public @Nullable String fault() {
    return null;
  }

  @Override
  public String value(int index) {
    return Objects.requireNonNullElse(values[index], "");
  }

  @Override
  public boolean isQuoted(int index) {
    return strings[index];
  }

  @Override
  public boolean isNumber(int index) {
    return numbers[index];
  }

  @Override
  public boolean isMissing(int index) {
    return values[index] == null;
  }

  /** Always returns false: even an empty JSON object is a row. */
  @Override
  public boolean isBlank() {
    return false;
  }

  @Override
  public String row(int lengthMax) {
    String row = Arrays.toString(values);
    return Excerpts.of(row, lengthMax);
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
