package dev.weir.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.JsonSyntaxError;
import dev.weir.formats.source.ReadFailures;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.SampleRow;
import dev.weir.formats.source.TextOptions;
import dev.weir.formats.source.TextSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A JSON file read as rows: either an array of objects or a sequence of objects.
 *
 * @param columns the column index of each key
 * @param count the number of complete objects
 */
record JsonObjects(TextSource source, Map<String, Integer> columns, long count)
    implements RowOrigin {
  /** Maximum characters of a key. Keys are retained while the whole file is read. */
  private static final int KEY_LENGTH_MAX = 1_000;

  /** Accepts NaN and Infinity, which Python writes, and the lenient syntax of hand-edited files. */
  static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxStringLength(RowCursor.ROW_LENGTH_MAX)
                  .maxNameLength(KEY_LENGTH_MAX)
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .build();

  /**
   * Scans every object for its keys, because a key may occur in only one of them.
   *
   * @param partial whether the file may be truncated; the objects before the truncation are then
   *     its rows
   */
  static JsonObjects of(TextSource source, TextOptions options, boolean partial) {
    Map<String, String> all = new LinkedHashMap<>();
    Set<String> conflicting = new HashSet<>();
    long count = 0;
    try (JsonParser parser = JSON.createParser(source.reader())) {
      try {
        for (; nextObject(parser); count++) {
          ReadFailures.checkCancelled();
          readKeys(parser, all, conflicting);
        }
      } catch (JsonProcessingException failure) {
        if (!partial || count == 0 || !(failure instanceof JsonEOFException)) {
          throw JsonSyntaxError.of(failure, parser);
        }
      }
    } catch (IOException failure) {
      throw source.toReadError(failure);
    }
    return new JsonObjects(source, columns(all, conflicting), count);
  }

  /** Takes the keys from a file that has already been scanned. */
  static JsonObjects of(TextSource source, TextOptions options, CleanFile clean) {
    Map<String, Integer> columns = new LinkedHashMap<>();
    clean.names().forEach(key -> columns.put(key, columns.size()));
    return new JsonObjects(source, columns, clean.profile().rowCount());
  }

  private static void readKeys(JsonParser parser, Map<String, String> all, Set<String> conflicting)
      throws IOException {
    Set<String> ofRow = new HashSet<>();
    JsonLocation start = parser.currentTokenLocation();
    int depth = parser.getParsingContext().getNestingDepth();
    while (parser.getParsingContext().getNestingDepth() >= depth) {
      JsonToken token = parser.nextToken();
      // The parser skips strings without building them, so a long value is refused before it is
      // read.
      if (parser.currentLocation().getCharOffset() - start.getCharOffset()
          > RowCursor.ROW_LENGTH_MAX) {
        throw ReadFailures.tooLarge(
            "the object that begins in line " + start.getLineNr(),
            RowCursor.ROW_LENGTH_MAX + " characters");
      }
      if (token != JsonToken.FIELD_NAME || parser.getParsingContext().getNestingDepth() > depth) {
        continue;
      }
      String key = parser.currentName();
      String lowerCase = key.toLowerCase(Locale.ROOT);
      all.putIfAbsent(key, lowerCase);
      if (!ofRow.add(lowerCase)) {
        conflicting.add(lowerCase);
      }
      if (all.size() > RowCursor.VALUES_MAX) {
        throw new WeirException(
            ErrorCode.TOO_MANY_COLUMNS,
            FileNotes.positionPrefix(parser.currentTokenLocation().getLineNr(), "")
                + "the objects have more than %d different keys".formatted(RowCursor.VALUES_MAX),
            "Nothing was loaded. Each key becomes a column; write one JSON object for each row.");
      }
    }
  }

  /**
   * Assigns JSON keys to columns. Keys that differ only in case share a column, because writers are
   * often inconsistent. They get separate columns only if a single object contains more than one of
   * the spellings.
   */
  private static Map<String, Integer> columns(Map<String, String> keys, Set<String> conflicting) {
    Map<String, Integer> columns = new LinkedHashMap<>();
    Map<String, Integer> shared = new HashMap<>();
    int count = 0;
    for (Map.Entry<String, String> key : keys.entrySet()) {
      Integer known = conflicting.contains(key.getValue()) ? null : shared.get(key.getValue());
      columns.put(key.getKey(), known == null ? count : known);
      if (known == null) {
        shared.put(key.getValue(), count++);
      }
    }
    return columns;
  }

  /** Advances into the next object. Returns false at the end of the input. */
  static boolean nextObject(JsonParser parser) throws IOException {
    JsonToken token = parser.nextToken();
    while (token == JsonToken.START_ARRAY && parser.getParsingContext().getNestingDepth() == 1
        || token == JsonToken.END_ARRAY) {
      token = parser.nextToken();
    }
    if (token != null && token != JsonToken.START_OBJECT) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          FileNotes.positionPrefix(parser.currentTokenLocation().getLineNr(), "")
              + FileNotes.quoted(parser.getText())
              + " is not an object",
          "Nothing was loaded. Each row must be a JSON object, such as {\"id\": 1}.");
    }
    return token != null;
  }

  List<String> names() {
    List<String> names = new ArrayList<>();
    columns.forEach(
        (key, index) -> {
          if (index == names.size()) {
            names.add(key);
          }
        });
    return FileHeader.unique(names);
  }

  @Override
  public RowCursor open(long linesAbove, int width) throws IOException {
    return new JsonRowCursor(source, columns, width, count);
  }

  /** Returns the column names as a synthetic header row. */
  @Override
  public List<SampleRow> sample(long linesAbove) {
    return columns.isEmpty() ? List.of() : List.of(new SampleRow(1, names()));
  }

  @Override
  public boolean isTyped() {
    return true;
  }

  @Override
  public Map<FileOption, String> effectiveOptions() {
    return Map.of(FileOption.ENCODING, source.charset().name().toLowerCase(Locale.ROOT));
  }

  @Override
  public List<FileNote> notes() {
    return source.notes();
  }

  @Override
  public String delimiter() {
    return ",";
  }

  @Override
  public WeirException toReadError(IOException failure) {
    return failure instanceof JsonProcessingException json
        ? JsonSyntaxError.of(json, null)
        : source.toReadError(failure);
  }
}
