package dev.weir.formats;

import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.SampleRow;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Recognizes a totals row by its label. */
final class TotalsLabel {
  private static final int LENGTH_MAX = 60;

  /** Number of leading columns searched for the label. */
  static final int COLUMNS_MAX = 4;

  private static final Set<String> LABELS =
      Set.of(
          ("total,totals,subtotal,subtotals,sub total,sub-total,grand total,grand totals,sum,summe,"
                  + "gesamt,gesamtsumme,gesamtergebnis,zwischensumme,insgesamt,total général,"
                  + "sous-total,total general,totale,totaal,totalt,summa,razem,итого,всего,"
                  + "合計,合计,総計,总计,小計,小计,합계")
              .split(",", -1));

  private TotalsLabel() {}

  /**
   * Returns the label of the current row, or null if it is not a totals row.
   *
   * @param previous the data row above; null if unknown
   */
  static @Nullable String of(RowCursor row, FileHeader header, @Nullable SampleRow previous) {
    for (int i = 0; i < Math.min(COLUMNS_MAX, row.size()); i++) {
      String value = row.value(i).strip();
      String label = normalize(value);
      // "North Total" or "Total Wine" could be an ordinary name, so it needs further evidence.
      boolean subtotal =
          isPartial(label) && (namesGroup(label, previous, i) || hasGap(row, header));
      if ((LABELS.contains(label) || subtotal) && hasNumber(row)) {
        return value;
      }
    }
    return null;
  }

  /** Returns whether a stripped value can be a label, depending on the rest of its row. */
  static boolean isCandidate(String value) {
    String label = normalize(value);
    return LABELS.contains(label) || isPartial(label);
  }

  private static String normalize(String value) {
    if (value.isEmpty() || value.length() > LENGTH_MAX || !Character.isLetter(value.charAt(0))) {
      return "";
    }
    String label = value.toLowerCase(Locale.ROOT);
    return label.endsWith(":") ? label.substring(0, label.length() - 1).strip() : label;
  }

  private static boolean isPartial(String label) {
    return label.startsWith("total ") || label.startsWith("total:") || label.endsWith(" total");
  }

  /** Returns whether the label repeats the value above it, as in a spreadsheet's subtotals. */
  private static boolean namesGroup(String label, @Nullable SampleRow previous, int column) {
    if (previous == null || column >= previous.size()) {
      return false;
    }
    String group = previous.values().get(column).toLowerCase(Locale.ROOT);
    return label.equals(group + " total") || label.equals("total " + group);
  }

  /** Returns whether the row lacks a value that data rows usually have. */
  private static boolean hasGap(RowCursor row, FileHeader header) {
    return IntStream.range(0, Math.min(row.size(), header.names().size()))
        .anyMatch(i -> row.value(i).isBlank() && !header.sparseColumns().contains(i));
  }

  /** An amount may have any currency, unit or format, so a digit suffices. */
  private static boolean hasNumber(RowCursor row) {
    return SampleRow.of(row).values().stream()
        .anyMatch(value -> value.chars().anyMatch(Character::isDigit));
  }
}
