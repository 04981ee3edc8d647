package dev.weir.report.file;

import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * File format options that differ between exports and reports.
 *
 * @param zone time zone in which TIMESTAMPTZ values are written
 * @param excelCsv whether CSV files have a byte order mark and CRLF line endings. Excel needs the
 *     mark to detect UTF-8, but many tools treat it as part of the first column name
 * @param shortenCells whether a string too long for an Excel cell is truncated and marked instead
 *     of rejected
 */
public record FileOptions(ZoneId zone, boolean excelCsv, boolean shortenCells) {
  /** Options for exports, which must be machine-readable. */
  public static final FileOptions EXPORT = new FileOptions(ZoneOffset.UTC, false, false);

  /** Returns the options for reports and chart downloads. */
  public static FileOptions report(ZoneId zone) {
    return new FileOptions(zone, true, true);
  }
}
