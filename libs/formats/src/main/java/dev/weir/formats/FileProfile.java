package dev.weir.formats;

import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import dev.weir.formats.ColumnProfile.StorageKind;
import dev.weir.formats.RowConverter.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of profiling every value of a file.
 *
 * @param evidence the decimal separator and date order detected from the unambiguous values
 * @param rowCount the number of rows that have as many values as the header
 * @param end the number of rows before the footer
 * @param skippedTotals describes the totals rows excluded by the options; null if none
 */
record FileProfile(
    List<ColumnProfile> columns,
    LocaleEvidence evidence,
    SuspectRows suspectRows,
    NullText nullText,
    long rowCount,
    long end,
    @Nullable String skippedTotals) {

  /** Receives the rows that do not match the header. May throw to reject the file. */
  @FunctionalInterface
  interface FaultListener {
    void accept(DataRows rows, Fault fault, @Nullable String nullOption) throws IOException;
  }

  static FileProfile of(
      RowOrigin origin, FileHeader header, TextOptions options, FaultListener faults)
      throws IOException {
    List<ColumnProfile> columns = new ArrayList<>();
    header.names().forEach(name -> columns.add(new ColumnProfile(options.pattern())));
    SuspectRows doubts = new SuspectRows(options, columns.size());
    long end = end(origin, header, options);
    NullText nullText = new NullText();
    long count = 0;
    try (DataRows rows = new DataRows(origin, header, options, end)) {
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
          String value = rows.strippedValue(i);
          if (!value.isEmpty() && !options.missing().contains(value)) {
            columns.get(i).add(rows.row().line(), value, stored(origin.isTyped(), rows.row(), i));
            if (!origin.isTyped()) {
              nullText.add(rows.row(), i, header.names().get(i), value);
            }
          }
        }
      }
      doubts.finish();
      return new FileProfile(
          columns,
          LocaleEvidence.of(columns),
          doubts,
          nullText,
          count,
          end,
          rows.describeSkippedTotals());
    }
  }

  static StorageKind stored(boolean typed, RowCursor row, int index) {
    if (row.isNumber(index)) {
      return StorageKind.NUMBER;
    }
    if (!typed) {
      return StorageKind.UNTYPED;
    }
    return row.isQuoted(index) ? StorageKind.STRING : StorageKind.JSON;
  }

  private static long end(RowOrigin origin, FileHeader header, TextOptions options)
      throws IOException {
    if (options.skipFooter() == 0) {
      return Long.MAX_VALUE;
    }
    try (DataRows rows = new DataRows(origin, header, options, Long.MAX_VALUE)) {
      return rows.countRemaining(Long.MAX_VALUE) - options.skipFooter();
    }
  }

  List<FileNote> notes() {
    List<FileNote> notes = new ArrayList<>(suspectRows.notes());
    if (skippedTotals != null) {
      notes.add(FileNotes.warning(skippedTotals, FileOption.TOTALS));
    }
    return notes;
  }
}
