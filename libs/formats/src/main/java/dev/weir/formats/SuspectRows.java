package dev.weir.formats;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.SampleRow;
import dev.weir.formats.source.TextOptions;
import dev.weir.formats.value.NumberParser;
import dev.weir.formats.value.ParsedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects rows that are probably not data: totals, a line of units, a footer. Such a row refuses
 * the file until an option excludes or confirms it. Not thread-safe.
 */
final class SuspectRows {
  /** Maximum number of errors about totals rows; the suggested option applies to all of them. */
  private static final int TOTALS_MAX = 3;

  /** In a file with more rows than this, the last row is not compared with the column sums. */
  private static final int COMPARED_ROWS_MAX = 20_000;

  /**
   * Minimum number of values that must add up to the last row's value for that row to count as a
   * total. With fewer values a match is often a coincidence, as in 10, 20, 30.
   */
  private static final int ADDENDS_MIN = 3;

  private static final int NUMBERS_PER_REMARK = 4;
  private static final double SUM_TOLERANCE = 1e-9;
  private static final int AMOUNT_LENGTH_MAX = 30;

  /** Matches the decoration of an amount such as {@code ($4.50)}, except its sign. */
  private static final Pattern CURRENCY = Pattern.compile("[\\p{Sc}\\h)]");

  /**
   * A row that is probably not data.
   *
   * @param text the row's label or values
   * @param kind completes "looks like …", for example "a row of totals"
   * @param option the option that excludes the row when set to {@code value}
   */
  record SuspectRow(long line, String text, String kind, FileOption option, String value) {
    String advice(FileOption.Tool tool) {
      return "Leave the row out with " + option.with(value, tool) + ".";
    }
  }

  private final TextOptions options;
  private final FileHeader header;
  private final Map<Long, SuspectRow> suspects = new TreeMap<>();

  /**
   * The sum of each column's numbers over all rows except the last. The arrays below count the
   * numbers and the text values of the same rows.
   */
  private final double[] sums;

  private final int[] addends;
  private final int[] texts;
  private @Nullable SampleRow first;
  private @Nullable SampleRow last;
  private boolean hasSparseRows;
  private long count;

  SuspectRows(TextOptions options, FileHeader header) {
    int width = header.names().size();
    this.options = options;
    this.header = header;
    this.sums = new double[width];
    this.addends = new int[width];
    this.texts = new int[width];
  }

  /** Examines the next data row, which must have a value for each column. */
  void add(RowCursor row) {
    count++;
    String label = options.skipTotals() == null ? TotalsLabel.of(row, header, last) : null;
    if (label != null && suspects.size() < TOTALS_MAX) {
      put(new SuspectRow(row.line(), label, "a row of totals", FileOption.TOTALS, "skip"));
    }
    if (count > COMPARED_ROWS_MAX) {
      last = null;
      return;
    }
    if (last != null) {
      accumulate(last);
    }
    last = SampleRow.of(row);
    first = first == null ? last : first;
  }

  /** Returns false once only rows with a {@link TotalsLabel} can change the result. */
  boolean needsEveryRow() {
    return count <= COMPARED_ROWS_MAX;
  }

  private void accumulate(SampleRow row) {
    hasSparseRows |= row.nonEmptyCount() == 1;
    for (int i = 0; i < sums.length; i++) {
      Double number = number(row.values().get(i));
      if (number == null) {
        texts[i] += isText(row.values().get(i)) ? 1 : 0;
      } else if (number != 0) {
        sums[i] += number;
        addends[i]++;
      }
    }
  }

  /**
   * Examines the first and last rows. Call after adding all rows.
   *
   * @param skippedTotals whether rows of totals were left out
   */
  void finish(boolean skippedTotals) {
    SampleRow end = last;
    if (end != null && count > 1) {
      if (!Boolean.FALSE.equals(options.skipTotals()) && isSum(end)) {
        // After labeled totals were skipped, a last row that equals the sums may well be data.
        put(
            skippedTotals
                ? suspect(
                    end,
                    "a row of totals",
                    FileOption.SKIP_FOOTER,
                    Integer.toString(options.skipFooter() + 1))
                : suspect(end, "a row of totals", FileOption.TOTALS, "skip"));
      } else if (isFooter(end)) {
        put(
            suspect(
                end,
                "a footer",
                FileOption.SKIP_FOOTER,
                Integer.toString(options.skipFooter() + 1)));
      }
      accumulate(end);
    }
    if (first != null && count > 1 && isUnits(first)) {
      String rows = Integer.toString(options.skipAfterHeader() + 1);
      put(suspect(first, "a line of units", FileOption.SKIP_AFTER_HEADER, rows));
    }
  }

  private void put(SuspectRow suspect) {
    suspects.putIfAbsent(suspect.line(), suspect);
  }

  private static SuspectRow suspect(SampleRow row, String kind, FileOption option, String rows) {
    String text =
        row.values().stream().filter(value -> !value.isEmpty()).collect(Collectors.joining(", "));
    return new SuspectRow(row.line(), text, kind, option, rows);
  }

  /**
   * Returns whether each number in the row is the sum of its column, regardless of the row's label.
   */
  private boolean isSum(SampleRow row) {
    if (row.values().stream().anyMatch(ParsedDateTime::isDateTime)) {
      return false;
    }
    // A row whose first cell is empty is more likely to be a total, because data rows usually have
    // a key there. So fewer values need to add up to it, as to a row with a label such as "Total
    // sales".
    boolean marked =
        row.values().getFirst().isEmpty()
            || row.values().stream().anyMatch(TotalsLabel::isCandidate);
    int addendsMin = marked ? 2 : ADDENDS_MIN;
    boolean found = false;
    for (int i = 0; i < sums.length; i++) {
      Double number = number(row.values().get(i));
      if (number != null) {
        if (Math.abs(number - sums[i]) > SUM_TOLERANCE * Math.abs(number)) {
          return false;
        }
        found |= addends[i] >= addendsMin;
      }
    }
    return found;
  }

  /**
   * Returns whether the row looks like a footer: its only value is text in the first column, and no
   * other row is like that.
   */
  private boolean isFooter(SampleRow row) {
    String text = row.values().getFirst();
    return !hasSparseRows
        && row.nonEmptyCount() == 1
        && Arrays.stream(addends).anyMatch(numbers -> numbers > 0)
        && !FileHeader.isTyped(text)
        && (addends[0] > 0 ? !text.isEmpty() : text.split("\\s+", -1).length > 2);
  }

  /**
   * Returns whether the row looks like a line of units, such as "kg": it has no numbers or dates,
   * and has text above a numeric column.
   */
  private boolean isUnits(SampleRow row) {
    if (row.values().stream()
        .anyMatch(value -> FileHeader.isTyped(value) || number(value) != null)) {
      return false;
    }
    for (int i = 0; i < sums.length; i++) {
      // A column of codes such as A1 and 200 has more text than this row and a few remarks.
      if (isText(row.values().get(i)) && addends[i] > (texts[i] - 1) * NUMBERS_PER_REMARK) {
        return true;
      }
    }
    return false;
  }

  private boolean isText(String value) {
    return !value.isEmpty()
        && !options.missing().contains(value)
        && !ColumnFormat.isSpecialNumber(value)
        && !ColumnProfile.NULL_MARKERS.contains(value.toLowerCase(Locale.ROOT));
  }

  private @Nullable Double number(String text) {
    boolean money =
        text.length() <= AMOUNT_LENGTH_MAX
            && text.chars().anyMatch(c -> Character.getType(c) == Character.CURRENCY_SYMBOL);
    String value = money ? CURRENCY.matcher(text).replaceAll("").replace('(', '-') : text;
    char decimal = options.decimal() == null ? '.' : options.decimal();
    String plain = NumberParser.normalize(value, decimal);
    plain = plain == null ? NumberParser.normalize(value, decimal == '.' ? ',' : '.') : plain;
    return plain == null ? null : Double.valueOf(plain);
  }

  @Nullable SuspectRow find(long line) {
    return suspects.get(line);
  }

  /** Returns the line of a row that the option for totals would exclude, or 0. */
  long findTotalsLine() {
    return suspects.values().stream()
        .filter(suspect -> suspect.option() == FileOption.TOTALS)
        .mapToLong(SuspectRow::line)
        .findFirst()
        .orElse(0);
  }

  /** Withdraws the error about a row that is not loaded. */
  void reject(long line) {
    suspects.remove(line);
  }

  List<FileNote> notes() {
    List<FileNote> notes = new ArrayList<>();
    for (SuspectRow suspect : suspects.values()) {
      FileOption option = suspect.option();
      String problem =
          "%s%s looks like %s. %s"
              .formatted(
                  FileNotes.positionPrefix(suspect.line(), ""),
                  FileNotes.quoted(suspect.text()),
                  suspect.kind(),
                  suspect.advice(options.tool()));
      String keep = option.with(option == FileOption.TOTALS ? "keep" : "0", options.tool());
      notes.add(
          options.specified().contains(option)
              ? FileNotes.warning(problem, option)
              : FileNotes.error(
                  problem + " If the row is data, specify " + keep + ".", option, suspect.value()));
    }
    return notes;
  }
}
