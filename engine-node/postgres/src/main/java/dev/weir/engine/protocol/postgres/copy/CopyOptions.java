package dev.weir.engine.protocol.postgres.copy;

import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.SqlText;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The format of COPY data. The characters are ASCII.
 *
 * @param nullText the field that stands for NULL
 * @param header whether the first line holds the column names
 * @param forced the columns of each FORCE option that is given; empty for all columns
 */
public record CopyOptions(
    Format format,
    byte delimiter,
    String nullText,
    boolean header,
    byte quote,
    byte escape,
    Map<Force, List<String>> forced) {

  /** The options of the CSV format that apply to selected columns. */
  public enum Force {
    /** Output quotes every value other than NULL. */
    FORCE_QUOTE,
    /** Input reads the null string as NULL even in quotes. */
    FORCE_NULL,
    /** Input reads the null string as a string even without quotes. */
    FORCE_NOT_NULL
  }

  /** The formats of PostgreSQL's COPY. */
  public enum Format {
    TEXT,
    CSV,
    BINARY
  }

  private static final Map<Format, Set<String>> SUPPORTED =
      Map.of(
          Format.BINARY,
          Set.of("format", "encoding"),
          Format.TEXT,
          Set.of("format", "encoding", "delimiter", "null", "header"),
          Format.CSV,
          Set.of(
              "format",
              "encoding",
              "delimiter",
              "null",
              "header",
              "quote",
              "escape",
              "force_quote",
              "force_null",
              "force_not_null"));

  /** Returns the bytes with which binary data begins, before its flags. */
  static byte[] signature() {
    return "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Returns the indexes of the columns to which an option applies. */
  BitSet indexesOf(Force option, List<PgColumn> columns) {
    BitSet indexes = new BitSet();
    List<String> names = forced.get(option);
    if (names == null) {
      return indexes;
    }
    indexes.set(0, columns.size(), names.isEmpty());
    for (String name : names) {
      indexes.set(
          IntStream.range(0, columns.size())
              .filter(i -> columns.get(i).name().equalsIgnoreCase(name))
              .findFirst()
              .orElseThrow(
                  () ->
                      new PgException(
                          SqlState.UNDEFINED_COLUMN,
                          option
                              + " names the column "
                              + SqlText.name(name)
                              + ", which is not copied",
                          "List only columns that the data has.")));
    }
    return indexes;
  }

  /**
   * Checks that the options name only the given columns.
   *
   * @throws PgException UNDEFINED_COLUMN
   */
  public void requireColumns(List<PgColumn> columns) {
    for (Force option : forced.keySet()) {
      BitSet unused = indexesOf(option, columns);
    }
  }

  /**
   * Validates options.
   *
   * @param given the values by their names in lower case
   * @param forced the columns of the FORCE options among them
   * @throws PgException FEATURE_NOT_SUPPORTED, INVALID_PARAMETER_VALUE
   */
  static CopyOptions of(Map<String, String> given, Map<Force, List<String>> forced) {
    Format format = Format.valueOf(choice(given, "format", "text|csv|binary"));
    for (String name : given.keySet()) {
      if (!SUPPORTED.get(format).contains(name)) {
        throw new PgException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "the option " + name + " is not supported for COPY data in the format " + format,
            "Options: " + String.join(", ", new TreeSet<>(SUPPORTED.get(format))) + ".");
      }
    }
    String unusedEncoding = choice(given, "encoding", "utf8|utf-8|unicode");
    boolean csv = format == Format.CSV;
    byte delimiter = character(given, "delimiter", csv ? ',' : '\t');
    byte quote = character(given, "quote", '"');
    String nullText = given.getOrDefault("null", csv ? "" : "\\N");
    if (csv
        ? delimiter == quote
        : "\\.".indexOf(delimiter) >= 0 || Character.isLetterOrDigit(delimiter)) {
      throw invalid("delimiter", "a character that has no other meaning in the format");
    }
    if (nullText.chars().anyMatch(c -> c == delimiter || c == '\n' || c == '\r')) {
      throw invalid("null", "a string without the delimiter and line breaks");
    }
    return new CopyOptions(
        format,
        delimiter,
        nullText,
        choice(given, "header", "false|off|0|true|on|1").matches("TRUE|ON|1"),
        quote,
        character(given, "escape", (char) quote),
        Map.copyOf(forced));
  }

  /** Returns one of the alternatives in upper case. The first is the default. */
  private static String choice(Map<String, String> given, String name, String alternatives) {
    List<String> allowed = List.of(alternatives.split("\\|"));
    String value = given.getOrDefault(name, allowed.getFirst());
    if (!allowed.contains(value.toLowerCase(Locale.ROOT))) {
      throw invalid(name, String.join(", ", allowed));
    }
    return value.toUpperCase(Locale.ROOT);
  }

  private static byte character(Map<String, String> given, String name, char otherwise) {
    String value = given.getOrDefault(name, String.valueOf(otherwise));
    if (!value.matches("[\\x01-\\x7F&&[^\\r\\n]]")) {
      throw invalid(name, "a single ASCII character other than a line break");
    }
    return (byte) value.charAt(0);
  }

  private static PgException invalid(String name, String accepted) {
    return new PgException(
        SqlState.INVALID_PARAMETER_VALUE,
        "the COPY option " + name + " has an unsupported value",
        "Use " + accepted + ".");
  }
}
