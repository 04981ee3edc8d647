package dev.weir.contracts.query;

import dev.weir.sql.SqlText;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What can be said about a file that is loaded, by the same names at every tool. What is not said
 * is found out from the file.
 */
public enum FileOption {
  FORMAT("csv|json|parquet|xlsx", "The format of the file; by its content and name when absent."),
  HEADER(
      "true|false",
      "Whether the first line has the names of the columns. When absent, the columns of the table"
          + " decide, or for a new table the file."),
  DELIMITER("TEXT", "What separates the values of a line, as ; or \\t."),
  QUOTE("CHARACTER", "What encloses a value that contains a delimiter; usually \"."),
  ESCAPE("CHARACTER", "What stands before a quote inside of a quoted value; usually a quote."),
  NULL(
      "TEXT",
      "The text of a missing value, as n/a. An empty value without quotes is missing in any case."),
  ENCODING("NAME", "The character set, as utf-8, utf-16, windows-1252 or shift_jis."),
  DECIMAL("point|comma", "The decimal sign of numbers; the other one may separate thousands."),
  DATE_FORMAT(
      "dmy|mdy|ymd|FORMAT",
      "The order of day, month and year, or a format as %d.%m.%Y, for dates and timestamps."),
  TIMESTAMP_FORMAT("FORMAT", "A format of timestamps, as %d.%m.%Y %H:%M."),
  COMMENT("CHARACTER", "Lines that begin with it are no rows."),
  SKIP("NUMBER", "So many lines at the start of the file are left out."),
  SHEET("NAME", "The sheet of a workbook; the first one when absent."),
  ON_ERROR(
      "fail|report",
      "fail: the first row that cannot be read refuses the file. report: the good rows are loaded,"
          + " the bad ones counted and kept in a report."),
  ON_CONFLICT(
      "error|replace",
      "A row whose key is in the table refuses the file, or takes the place of the old row."),
  PRIMARY_KEY(
      "COLUMN,…", "Makes the table when it is not there, with these columns as its primary key."),
  GENERATE_KEY("COLUMN", "Numbers the rows in a column of this name that the file does not have."),
  IF_EXISTS(
      "append|replace|fail",
      "What happens to a table that is there: it gets the rows, the file takes its place, or the"
          + " file is refused."),
  LOAD_ID("TEXT", "A name of this load: the table remembers it, and a second one adds nothing."),
  SHA256("HEX", "The SHA-256 of the file: another content is refused."),
  NULL_VALUES("TEXT,…", "Several texts of missing values, separated by commas."),
  HEADER_LINE("NUMBER", "The line of the header, from 1. The lines above it are left out."),
  SKIP_AFTER_HEADER(
      "NUMBER", "The number of rows below the header to leave out, such as a line of units."),
  SKIP_FOOTER("NUMBER", "The number of rows at the end of each file to leave out."),
  TOTALS(
      "keep|skip",
      "Loads or leaves out rows with a label such as Total."
          + " When absent, they are loaded with a warning."),
  TIME_ZONE(
      "ZONE", "The time zone of timestamps without a UTC offset, as Europe/Oslo. Not for Parquet.");

  private final String values;
  private final String description;

  FileOption(String values, String description) {
    this.values = values;
    this.description = description;
  }

  /** A tool, by how it writes an option. */
  public enum Tool {
    /** {@code ON_ERROR 'report'}, in the brackets of COPY. */
    SQL,
    /** {@code --on-error report}, after {@code ./weir load}. */
    COMMAND,
    /** {@code onError=report}, in the query of an upload and in the resource Table. */
    REST
  }

  /** What may be given, for documentation: {@code fail|report}. */
  public String accepts() {
    return values;
  }

  /** One or two sentences. */
  public String description() {
    return description;
  }

  /** The name at {@code tool}: {@code ON_ERROR}, {@code --on-error} or {@code onError}. */
  public String name(Tool tool) {
    return switch (tool) {
      case SQL -> name();
      case COMMAND -> "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
      case REST -> camelCase();
    };
  }

  /** The option with a value, as somebody writes it at {@code tool}. */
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

  /** The option of that name, as any tool writes it. */
  public static Optional<FileOption> find(String name) {
    String plain = plain(name);
    return Stream.of(values()).filter(option -> plain(option.name()).equals(plain)).findFirst();
  }

  private static String plain(String name) {
    return name.replaceAll("[-_]", "").toUpperCase(Locale.ROOT);
  }

  private String camelCase() {
    StringBuilder text = new StringBuilder();
    for (char letter : name().toCharArray()) {
      int end = text.length() - 1;
      if (end >= 0 && text.charAt(end) == '_') {
        text.setCharAt(end, letter);
      } else {
        text.append(letter == '_' ? letter : Character.toLowerCase(letter));
      }
    }
    return text.toString();
  }
}
