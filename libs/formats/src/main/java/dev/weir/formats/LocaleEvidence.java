package dev.weir.formats;

import dev.weir.formats.ColumnProfile.Interpretation;
import dev.weir.formats.value.DateOrder;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The decimal separator and date order detected from a file's unambiguous values. They are used to
 * resolve the ambiguous values: if one column contains {@code 12,50}, then {@code 1.234} in another
 * column means 1234.
 *
 * @param decimal the decimal separator; null if unknown
 * @param order the date order; null if unknown
 */
record LocaleEvidence(@Nullable Character decimal, @Nullable DateOrder order) {

  static LocaleEvidence of(Collection<ColumnProfile> columns) {
    boolean point =
        columns.stream()
            .anyMatch(column -> matchesOnly(column, Interpretation.POINT, Interpretation.COMMA));
    boolean comma =
        columns.stream()
            .anyMatch(column -> matchesOnly(column, Interpretation.COMMA, Interpretation.POINT));
    boolean dmy =
        columns.stream()
            .anyMatch(column -> matchesOnly(column, Interpretation.DMY, Interpretation.MDY));
    boolean mdy =
        columns.stream()
            .anyMatch(column -> matchesOnly(column, Interpretation.MDY, Interpretation.DMY));
    return new LocaleEvidence(
        point == comma ? null : point ? '.' : ',',
        dmy == mdy ? null : dmy ? DateOrder.DMY : DateOrder.MDY);
  }

  /**
   * Merges the decimal separators and date orders detected in several files. A setting on which the
   * files disagree becomes unknown.
   */
  static LocaleEvidence merge(Collection<LocaleEvidence> files) {
    List<Character> decimals =
        files.stream().map(LocaleEvidence::decimal).filter(Objects::nonNull).distinct().toList();
    List<DateOrder> orders =
        files.stream().map(LocaleEvidence::order).filter(Objects::nonNull).distinct().toList();
    return new LocaleEvidence(
        decimals.size() == 1 ? decimals.getFirst() : null,
        orders.size() == 1 ? orders.getFirst() : null);
  }

  private static boolean matchesOnly(
      ColumnProfile column, Interpretation one, Interpretation other) {
    // Numeric workbook cells always use a point, regardless of the separator in text cells.
    return column.fits(one) && !column.fits(other) && !column.hasStoredNumbers();
  }
}
