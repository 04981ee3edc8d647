package dev.weir.engine.load.reader;

import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import dev.weir.engine.load.reader.ColumnStudy.Stored;
import dev.weir.engine.load.reader.RowConverter.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of profiling every value of a file.
 *
 * @param evidence the conventions shown by the unambiguous values
 * @param rowCount the number of rows that match the header
 * @param end the number of rows before the footer
 * @param skippedTotals describes the totals rows excluded by the options; null if none
 */
record FileStudy(
    List<ColumnStudy> columns,
    Evidence evidence,
    DoubtfulRows doubts,
    long rowCount,
    long end,
    @Nullable String skippedTotals) {

  /** Receives the rows that do not match the header. May throw to reject the file. */
  @FunctionalInterface
  interface FaultListener {
    void accept(DataRows rows, Fault fault, @Nullable String nullOption) throws IOException;
  }

  static FileStudy of(RowOrigin origin, Heading heading, TextOptions options, FaultListener faults)
      throws IOException {
    List<ColumnStudy> columns = new ArrayList<>();
    heading.names().forEach(name -> columns.add(new ColumnStudy(options.pattern())));
    DoubtfulRows doubts = new DoubtfulRows(options, columns.size());
    long end = end(origin, heading, options);
    long count = 0;
    try (DataRows rows = new DataRows(origin, heading, options, end)) {
      while (rows.next()) {
        String fault = rows.fault();
        if (fault != null) {
          faults.accept(rows, new Fault("", fault), null);
          continue;
        }
        count++;
        if (!origin.isTyped()) {
          doubts.add(rows.row());
        }
        for (int i = 0; i < columns.size(); i++) {
          String value = rows.bare(i);
          if (!value.isEmpty() && !options.missing().contains(value)) {
            columns.get(i).add(rows.row().line(), value, stored(origin, rows.row(), i));
          }
        }
      }
      doubts.finish();
      return new FileStudy(
          columns, Evidence.of(columns), doubts, count, end, rows.describeSkippedTotals());
    }
  }

  private static Stored stored(RowOrigin origin, Rows row, int index) {
    if (row.isNumber(index)) {
      return Stored.NUMBER;
    }
    if (!origin.isTyped()) {
      return Stored.UNTYPED;
    }
    return row.isQuoted(index) ? Stored.STRING : Stored.JSON;
  }

  private static long end(RowOrigin origin, Heading heading, TextOptions options)
      throws IOException {
    if (options.skipFooter() == 0) {
      return Long.MAX_VALUE;
    }
    try (DataRows rows = new DataRows(origin, heading, options, Long.MAX_VALUE)) {
      return rows.countRemaining(Long.MAX_VALUE) - options.skipFooter();
    }
  }

  List<FileNote> notes() {
    List<FileNote> notes = new ArrayList<>(doubts.notes());
    if (skippedTotals != null) {
      notes.add(Notes.warning(skippedTotals, FileOption.TOTALS));
    }
    return notes;
  }
}
