package dev.weir.formats;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.ColumnProfile.StorageKind;
import dev.weir.formats.RowConverter.Fault;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.TextOptions;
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
 * @param sumsLine the line of a skipped row of totals that only its sums identify; 0 if none
 * @param totalsNote the outcome of skipping totals; null unless the options ask for that
 */
record FileProfile(
    List<ColumnProfile> columns,
    LocaleEvidence evidence,
    SuspectRows suspectRows,
    NullText nullText,
    long rowCount,
    long end,
    long sumsLine,
    @Nullable FileNote totalsNote) {

  /** Receives the rows that do not match the header. May throw to reject the file. */
  @FunctionalInterface
  interface FaultListener {
    void accept(DataRows rows, Fault fault, @Nullable String nullOption) throws IOException;
  }

  static FileProfile of(
      RowOrigin origin, FileHeader header, TextOptions options, FaultListener faults)
      throws IOException {
    FileProfile profile = of(origin, header, options, faults, 0);
    long sumsLine =
        Boolean.TRUE.equals(options.skipTotals()) ? profile.suspectRows().findTotalsLine() : 0;
    return sumsLine == 0 ? profile : of(origin, header, options, faults, sumsLine);
  }

  private static FileProfile of(
      RowOrigin origin, FileHeader header, TextOptions options, FaultListener faults, long sumsLine)
      throws IOException {
    List<ColumnProfile> columns = new ArrayList<>();
    header.names().forEach(name -> columns.add(new ColumnProfile(options.pattern())));
    SuspectRows doubts = new SuspectRows(options, header);
    long end = end(origin, header, options);
    NullText nullText = new NullText();
    long count = 0;
    try (DataRows rows = new DataRows(origin, header, options, end, sumsLine)) {
      while (rows.next()) {
        String fault = rows.fault();
        if (fault != null) {
          faults.accept(rows, new Fault(fault), null);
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
      String skipped = rows.describeSkippedTotals();
      doubts.finish(skipped != null);
      return new FileProfile(
          columns,
          LocaleEvidence.of(columns),
          doubts,
          nullText,
          count,
          end,
          sumsLine,
          count > 0 || skipped != null ? findTotalsNote(skipped, options) : null);
    }
  }

  private static @Nullable FileNote findTotalsNote(@Nullable String skipped, TextOptions options) {
    if (!Boolean.TRUE.equals(options.skipTotals())) {
      return null;
    }
    FileOption.Tool tool = options.tool();
    return skipped != null
        ? FileNotes.warning(skipped, FileOption.TOTALS)
        : FileNotes.error(
            "No row of totals was found. Leave out the last row with %s instead, or load all rows with %s."
                .formatted(
                    FileOption.SKIP_FOOTER.with("1", tool), FileOption.TOTALS.with("keep", tool)),
            FileOption.TOTALS);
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
    try (DataRows rows = new DataRows(origin, header, options)) {
      return rows.countRemaining(Long.MAX_VALUE) - options.skipFooter();
    }
  }

  List<FileNote> notes() {
    List<FileNote> notes = new ArrayList<>(suspectRows.notes());
    if (totalsNote != null) {
      notes.add(totalsNote);
    }
    return notes;
  }
}
