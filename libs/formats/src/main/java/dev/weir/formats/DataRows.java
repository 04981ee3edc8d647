package dev.weir.formats;

import dev.weir.formats.source.ReadFailures;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.SampleRow;
import dev.weir.formats.source.TextOptions;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the data rows of a file. Skips the header, blank lines, separator lines and the
 * rows excluded by the options. Not thread-safe.
 */
final class DataRows implements Closeable {
  /** Maximum number of skipped totals rows whose line numbers are reported. */
  private static final int TOTALS_LISTED_MAX = 10;

  private final RowCursor rows;
  private final FileHeader header;
  private final TextOptions options;
  private final long end;
  private final long sumsLine;
  private final List<Long> totalsLines = new ArrayList<>();
  private long totalsCount;
  private long position;
  private @Nullable SampleRow previous;

  /** Opens all data rows, including a footer. */
  DataRows(RowOrigin origin, FileHeader header, TextOptions options) throws IOException {
    this(origin, header, options, Long.MAX_VALUE, 0);
  }

  /**
   * @param end the number of rows after which the footer begins
   * @param sumsLine see {@link FileProfile#sumsLine}
   */
  DataRows(RowOrigin origin, FileHeader header, TextOptions options, long end, long sumsLine)
      throws IOException {
    this.rows = origin.open(header.isPresent() ? header.line() - 1 : 0, header.names().size());
    this.header = header;
    this.options = options;
    this.end = end;
    this.sumsLine = sumsLine;
  }

  /** Returns the current row. */
  RowCursor row() {
    return rows;
  }

  /** Advances to the next data row. Returns false at the end. */
  boolean next() throws IOException {
    while (position < end && nextNonBlank()) {
      if (position <= options.skipAfterHeader()) {
        continue;
      }
      if (!Boolean.TRUE.equals(options.skipTotals())) {
        return true;
      }
      if (rows.line() != sumsLine && TotalsLabel.of(rows, header, previous) == null) {
        previous = SampleRow.of(rows);
        return true;
      }
      if (++totalsCount <= TOTALS_LISTED_MAX) {
        totalsLines.add(rows.line());
      }
    }
    return false;
  }

  private boolean nextNonBlank() throws IOException {
    while (rows.next()) {
      ReadFailures.checkCancelled();
      if ((rows.isBlank() && rows.fault() == null)
          || rows.line() < header.firstLine()
          || isCodeFence()) {
        continue;
      }
      boolean odd = rows.size() != header.names().size() || rows.line() == header.firstLine();
      if (!odd || rows.isQuoted(0) || !SampleRow.of(rows).isSeparatorLine()) {
        position++;
        return true;
      }
    }
    return false;
  }

  /** Returns whether the row ends a Markdown code block. In a single column, it could be data. */
  private boolean isCodeFence() {
    return rows.size() == 1
        && header.names().size() > 1
        && !rows.isQuoted(0)
        && rows.value(0).strip().equals("```");
  }

  /** Consumes and counts the remaining rows, up to {@code countMax}. */
  long countRemaining(long countMax) throws IOException {
    long count = 0;
    while (count < countMax && position < end && nextNonBlank()) {
      count++;
    }
    return count;
  }

  /**
   * Returns why the current row is malformed or does not match the header, or null if it is valid.
   */
  @Nullable String fault() {
    if (rows.fault() != null) {
      return rows.fault();
    }
    int expected = header.names().size();
    int size = rows.size();
    while (size > expected && rows.isMissing(size - 1)) {
      size--;
    }
    if (size == expected) {
      return null;
    }
    String found = size == 1 ? "there is 1 value" : "there are " + size + " values";
    return found + " for " + expected + " columns";
  }

  /**
   * Returns a value for a non-string column: stripped and, if the file stores it as a number, with
   * the configured decimal separator.
   */
  String strippedValue(int index) {
    String value = rows.value(index).strip();
    boolean comma = options.decimal() != null && options.decimal() == ',';
    return comma && rows.isNumber(index) ? value.replace('.', ',') : value;
  }

  /** Describes the totals rows skipped so far; null if there are none. */
  @Nullable String describeSkippedTotals() {
    if (totalsCount == 0) {
      return null;
    }
    String lines = String.join(", ", totalsLines.stream().map(String::valueOf).toList());
    return totalsCount == 1
        ? "1 row of totals is left out: line " + lines + "."
        : "%d rows of totals are left out: lines %s%s"
            .formatted(totalsCount, lines, totalsCount > totalsLines.size() ? ", …" : ".");
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
