package dev.weir.contracts.upload;

import dev.weir.sql.SqlText;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options for loading a file, shared by SQL, the CLI and the REST API. Options that are not
 * specified are detected from the file.
 */
public enum FileOption {
  FORMAT(
      "csv|json|parquet|xlsx",
      "The file format. Detected from the content and file name by default."),
  HEADER(
      "true|false",
      "Whether the first line contains the column names. By default, detected from the "
          + "table's columns, or from the file for a new table."),
  DELIMITER("TEXT", "The field delimiter, such as ; or \\t."),
  QUOTE("CHARACTER", "The quote character around values that contain the delimiter; usually \"."),
  ESCAPE(
      "CHARACTER",
      "The character that escapes a quote inside a quoted value; usually another quote."),
  NULL(
      "TEXT",
      "The string that represents NULL, such as n/a. An unquoted empty value is always " + "NULL."),
  ENCODING("NAME", "The character encoding, such as utf-8, utf-16, windows-1252 or shift_jis."),
  DECIMAL(
      "point|comma",
      "The decimal separator. The other character is accepted as a thousands separator."),
  DATE_FORMAT(
      "dmy|mdy|ymd|FORMAT",
      "The order of day, month and year in dates and timestamps, or a format such as "
          + "%d.%m.%Y."),
  TIMESTAMP_FORMAT("FORMAT", "The format of timestamps, such as %d.%m.%Y %H:%M."),
  COMMENT("CHARACTER", "Lines that begin with this character are ignored."),
  SKIP("NUMBER", "The number of lines to skip at the start of the file."),
  SHEET("NAME", "The worksheet to load. Required if several sheets have data."),
  ON_ERROR(
      "fail|report",
      "fail: the first invalid row fails the load. report: valid rows are loaded, and "
          + "invalid rows are counted and stored in a report."),
  ON_CONFLICT(
      "error|replace",
      "How to handle a row whose primary key is already in the table: fail the load, or"
          + " replace the existing row."),
  PRIMARY_KEY(
      "COLUMN,…", "Creates the table if it does not exist, with these columns as its primary key."),
  GENERATE_KEY(
      "COLUMN",
      "Adds a column with this name that numbers the rows. The file must not have such a "
          + "column."),
  IF_EXISTS(
      "append|replace|fail",
      "How to handle an existing table: append the rows, replace the table, or fail the"
          + " load."),
  LOAD_ID(
      "TEXT",
      "An idempotency key that is recorded in the table. A second load with the same key "
          + "adds no rows."),
  SHA256("HEX", "The expected SHA-256 checksum of the file. The load fails if it does not match."),
  NULL_VALUES("TEXT,…", "A comma-separated list of strings that represent NULL."),
  HEADER_LINE(
      "NUMBER", "The line number of the header, starting at 1. The lines above it are skipped."),
  SKIP_AFTER_HEADER(
      "NUMBER", "The number of rows to skip below the header, such as a line of units."),
  SKIP_FOOTER("NUMBER", "The number of rows to skip at the end of each file."),
  TOTALS(
      "keep|skip",
      "Whether to load or skip rows of totals. A file that has such a row needs this option, and skip fails if it has none."),
  TIME_ZONE(
      "ZONE",
      "The time zone of timestamps without a UTC offset, such as Europe/Oslo. Does not "
          + "apply to Parquet."),
  HIVE_PARTITIONING(
      "true|false",
      "Whether directory names such as year=2024 supply column values. True by default.");

  private final String values;
  private final String description;

  FileOption(String values, String description) {
    this.values = values;
    this.description = description;
  }

  /** An interface that accepts load options, each with its own syntax. */
  public enum Tool {
    /** {@code ON_ERROR 'report'}, in the option list of COPY. */
    SQL,
    /** {@code --on-error report}, after {@code ./weir load}. */
    COMMAND,
    /** {@code onError=report}, in the query string of an upload and in a Table resource. */
    REST
  }

  /** Returns the accepted values for documentation, such as {@code fail|report}. */
  public String accepts() {
    return values;
  }

  /** Returns the help text of the option. */
  public String description() {
    return description;
  }

  /**
   * Returns the option's name in the syntax of {@code tool}: {@code ON_ERROR}, {@code --on-error}
   * or {@code onError}.
   */
  public String name(Tool tool) {
    return switch (tool) {
      case SQL -> name();
      case COMMAND -> "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
      case REST -> camelCase();
    };
  }

  /** Formats the option and a value in the syntax of {@code tool}. */
  public String with(String value, Tool tool) {
    return switch (tool) {
      case SQL -> name() + " " + SqlText.string(value);
      case COMMAND ->
          name(tool)
              + ' '
              + (value.matches("[\\w.,%/:-]+") ? value : "'" + value.replace("'", "'\\''") + "'");
      case REST -> name(tool) + '=' + value;
    };
  }

  /** Finds an option by its name in any of the syntaxes. */
  public static Optional<FileOption> find(String name) {
    String plain = normalize(name);
    return Stream.of(values()).filter(option -> normalize(option.name()).equals(plain)).findFirst();
  }

  static String normalize(String name) {
    return name.replaceAll("[-_]", "").toUpperCase(Locale.ROOT);
  }

  private String camelCase() {
    StringBuilder text = new StringBuilder();
    for (char character : name().toCharArray()) {
      int end = text.length() - 1;
      if (end >= 0 && text.charAt(end) == '_') {
        text.setCharAt(end, character);
      } else {
        text.append(character == '_' ? character : Character.toLowerCase(character));
      }
    }
    return text.toString();
  }
}
