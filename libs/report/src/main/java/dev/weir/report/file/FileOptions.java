package dev.weir.report.file;

import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * How exports and reports differ in their files.
 *
 * @param zone in which TIMESTAMPTZ values are written
 * @param excelCsv a CSV file has a byte order mark and CRLF line ends; Excel needs the mark to read
 *     UTF-8, while many programs take it for a part of the first column name
 * @param shortenCells a text that exceeds an Excel cell is shortened and marked instead of refused
 */
public record FileOptions(ZoneId zone, boolean excelCsv, boolean shortenCells) {
  /** For exports, which programs read too. */
  public static final FileOptions EXPORT = new FileOptions(ZoneOffset.UTC, false, false);

  /** For reports and chart downloads. */
  public static FileOptions report(ZoneId zone) {
    return new FileOptions(zone, true, true);
  }
}
