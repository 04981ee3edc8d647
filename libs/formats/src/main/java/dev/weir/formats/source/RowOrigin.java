package dev.weir.formats.source;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A source of rows that can be read repeatedly: delimited text, JSON or a workbook sheet. */
public interface RowOrigin {

  /**
   * Opens a cursor over the rows.
   *
   * @param linesAbove the number of leading lines to skip without parsing
   * @param width the row width; shorter workbook rows are padded with empty cells
   */
  RowCursor open(long linesAbove, int width) throws IOException;

  /** Returns up to 1,000 leading non-blank rows, after skipping {@code linesAbove} lines. */
  List<SampleRow> sample(long linesAbove) throws IOException;

  /** Returns whether the format itself defines value types and column names, as JSON does. */
  default boolean isTyped() {
    return false;
  }

  /**
   * Returns the format options in effect: those that the user specified and those detected from the
   * file.
   */
  Map<FileOption, String> effectiveOptions();

  /** Returns warnings for the user. */
  List<FileNote> notes();

  /** Returns the value delimiter; a comma for formats without one. */
  String delimiter();

  /** Converts a read failure to a user-facing error. */
  WeirException toReadError(IOException failure);
}
