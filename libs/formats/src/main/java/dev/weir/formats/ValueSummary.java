package dev.weir.formats;

import dev.weir.formats.value.DateOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The combined properties of some values of one column.
 *
 * @param traits the union of their {@link ValueTraits}
 * @param count the number of values that are neither empty nor NULL
 * @param integerDigits the maximum number of digits before the decimal point
 * @param fractionDigits the maximum number of digits after it
 * @param words the distinct values of the shape TEXT; null if they are many or unknown
 */
record ValueSummary(
    int traits, long count, int integerDigits, int fractionDigits, @Nullable List<String> words) {
  static final ValueSummary EMPTY = new ValueSummary(0, 0, 0, 0, List.of());

  /** The digits that always fit an INTEGER. */
  private static final int INTEGER_DIGITS = 9;

  /** The digits that a FLOAT always retains. */
  private static final int FLOAT_DIGITS = 6;

  ValueSummary merge(ValueSummary other) {
    return new ValueSummary(
        traits | other.traits,
        count + other.count,
        Math.max(integerDigits, other.integerDigits),
        Math.max(fractionDigits, other.fractionDigits),
        null);
  }

  boolean hasAny(int wanted) {
    return (traits & wanted) != 0;
  }

  boolean hasOnly(int shapes) {
    return !hasAny(ValueTraits.SHAPES & ~shapes);
  }

  /**
   * Returns whether {@link RowConverter} is unnecessary: it would report nothing, and DuckDB casts
   * each value to the same result without it.
   */
  boolean isCanonical(ColumnFormat format) {
    if (hasAny(ValueTraits.DECLARED_NULL)) {
      return false;
    }
    return format.isText() || (!hasAny(ValueTraits.PADDED) && hasOnly(canonicalShapes(format)));
  }

  private int canonicalShapes(ColumnFormat format) {
    int numbers = format.decimal() == '.' ? ValueTraits.NUMBERS : ValueTraits.INTEGER;
    int fixedPoint = numbers & ~ValueTraits.SCIENTIFIC;
    int dates =
        format.pattern() == null && format.order() == DateOrder.YMD ? ValueTraits.DATE_TIMES : 0;
    int local = ValueTraits.DATE | ValueTraits.LOCAL_TIMESTAMP;
    return switch (format.sqlType()) {
      case BOOLEAN -> ValueTraits.BOOLEAN;
      case INTEGER -> integerDigits <= INTEGER_DIGITS ? ValueTraits.INTEGER : 0;
      case BIGINT -> ValueTraits.INTEGER;
      case FLOAT -> integerDigits + fractionDigits <= FLOAT_DIGITS ? fixedPoint : 0;
      case DOUBLE -> hasAny(ValueTraits.ROUNDED_AS_DOUBLE) ? 0 : numbers;
      case DECIMAL -> fitsDecimal(format) ? fixedPoint : 0;
      case DATE -> dates & ValueTraits.DATE;
      case TIMESTAMP -> dates & local;
      case TIMESTAMPTZ -> format.zone() == null ? dates : dates & ~local;
      default -> 0;
    };
  }

  private boolean fitsDecimal(ColumnFormat format) {
    return fractionDigits <= format.scale() && integerDigits <= format.precision() - format.scale();
  }
}
