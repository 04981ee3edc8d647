package dev.weir.contracts.upload;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A preview of how a file would be loaded.
 *
 * @param format {@code csv}, {@code json}, {@code parquet} or {@code xlsx}
 * @param options the specified and detected options, by query parameter name; an upload with these
 *     options parses the file as this preview did
 * @param sheets the worksheet names in order; empty unless the file is a workbook
 * @param columns the names and types that the columns would have in a new table
 * @param rows at most the first 100 rows, with values as strings truncated to 1,000 characters
 * @param notes warnings and errors to review before loading
 */
public record FilePreview(
    String format,
    Map<String, String> options,
    List<String> sheets,
    List<FileColumn> columns,
    List<List<@Nullable String>> rows,
    List<FileNote> notes) {

  /**
   * A column of the file.
   *
   * @param name the name in the file; generated if the file has no header
   * @param type SQL type, such as {@code BIGINT}
   * @param tableColumn the table column that it is loaded into; null if there is none or the table
   *     is new
   */
  public record FileColumn(String name, String type, @Nullable String tableColumn) {}

  /**
   * A warning or error about the file.
   *
   * @param message one or two sentences
   * @param option query parameter name of the option that resolves it; null if there is none
   * @param refuses whether it prevents the file from being loaded
   * @param value the value of {@code option} that the file probably needs; null if none
   * @param text the text of the unreadable row that the note is about; null for other notes
   * @param statement the SQL statement that changes the table so that it accepts the file; null if
   *     none
   */
  public record FileNote(
      String message,
      @Nullable String option,
      boolean refuses,
      @Nullable String value,
      @Nullable String text,
      @Nullable String statement) {
    public FileNote(String message, @Nullable String option, boolean refuses) {
      this(message, option, refuses, null, null, null);
    }
  }
}
