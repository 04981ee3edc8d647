package dev.weir.engine.load.reader;

import dev.weir.engine.load.reader.ColumnStudy.Reading;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the clear values of a file tell about the others: whoever writes 12,50 in one column does
 * not write 1.234 for a fraction in the next.
 *
 * @param decimal sign of numbers; null: the file does not tell
 * @param order of dates; null: the file does not tell
 */
record Evidence(@Nullable Character decimal, @Nullable DateOrder order) {

  static Evidence of(Collection<ColumnStudy> columns) {
    boolean point =
        columns.stream().anyMatch(column -> isOnly(column, Reading.POINT, Reading.COMMA));
    boolean comma =
        columns.stream().anyMatch(column -> isOnly(column, Reading.COMMA, Reading.POINT));
    boolean dmy = columns.stream().anyMatch(column -> isOnly(column, Reading.DMY, Reading.MDY));
    boolean mdy = columns.stream().anyMatch(column -> isOnly(column, Reading.MDY, Reading.DMY));
    return new Evidence(
        point == comma ? null : point ? '.' : ',',
        dmy == mdy ? null : dmy ? DateOrder.DMY : DateOrder.MDY);
  }

  /** The evidence of several files, as far as none contradicts another. */
  static Evidence agreed(Collection<Evidence> files) {
    List<Character> decimals =
        files.stream().map(Evidence::decimal).filter(Objects::nonNull).distinct().toList();
    List<DateOrder> orders =
        files.stream().map(Evidence::order).filter(Objects::nonNull).distinct().toList();
    return new Evidence(
        decimals.size() == 1 ? decimals.getFirst() : null,
        orders.size() == 1 ? orders.getFirst() : null);
  }

  private static boolean isOnly(ColumnStudy column, Reading one, Reading other) {
    // A number that a workbook stores as one has a point however its text cells are written.
    return column.fits(one) && !column.fits(other) && !column.hasStoredNumbers();
  }
}
