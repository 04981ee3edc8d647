package dev.weir.engine.load.reader;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Where rows come from: a text or a workbook. They can be read more than once. */
interface RowOrigin {

  /**
   * The rows.
   *
   * @param linesAbove lines at the start that are left out, whatever is in them
   * @param width of a row; a shorter one of a workbook has empty cells at its end
   */
  Rows open(long linesAbove, int width) throws IOException;

  /** The first rows that are not blank, at most 1,000; {@code linesAbove} as for {@link #open}. */
  List<SampleRow> sample(long linesAbove) throws IOException;

  /** Whether values have types and columns have names of their own, as in JSON. */
  default boolean isTyped() {
    return false;
  }

  /** Options that were said or found out. */
  Map<FileOption, String> found();

  /** What the sender should know. */
  List<FileNote> notes();

  /** What separates values; a comma where nothing does. */
  String delimiter();

  /** What it means that reading failed. */
  WeirException unreadable(IOException failure);
}
