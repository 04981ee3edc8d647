package dev.weir.contracts.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a file would be loaded.
 *
 * @param format {@code csv}, {@code json}, {@code parquet} or {@code xlsx}
 * @param options that were given or found out, by their names in the query of an upload: sent with
 *     the upload they read the file as this preview does
 * @param sheets of a workbook, in order; otherwise empty
 * @param columns names and types that they would have in a new table
 * @param rows the first ones, at most 100; values as text, cut to 1,000 characters
 * @param notes what the sender should look at before loading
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
   * @param name in the file, or made up when it has no names
   * @param type SQL type, as {@code BIGINT}
   * @param tableColumn column of the table that it goes to; null: none, or the table is new
   */
  public record FileColumn(String name, String type, @Nullable String tableColumn) {}

  /**
   * Something about the file.
   *
   * @param message one or two sentences
   * @param option that settles it, by its name in the query of an upload; null: none does
   * @param refuses the file cannot be loaded like this
   */
  public record FileNote(String message, @Nullable String option, boolean refuses) {}
}
