package dev.weir.formats;

import dev.weir.formats.value.CanonicalValues;

/**
 * The properties of a value, as bits. Each non-empty value has exactly one of the {@link #SHAPES}.
 * Except for {@link #TEXT}, all values of a shape must set the same flags of a {@link
 * ColumnProfile}.
 */
final class ValueTraits {
  /** See {@link CanonicalValues#isInteger}. */
  static final int INTEGER = 1;

  /** A number such as {@code -0.25}, without leading zeros. */
  static final int FRACTION = 1 << 1;

  /** A number with an exponent of one or two digits. */
  static final int SCIENTIFIC = 1 << 2;

  static final int BOOLEAN = 1 << 3;
  static final int DATE = 1 << 4;
  static final int LOCAL_TIMESTAMP = 1 << 5;
  static final int UTC_TIMESTAMP = 1 << 6;
  static final int OFFSET_TIMESTAMP = 1 << 7;

  /** Any other value, including numbers and dates in other notations. */
  static final int TEXT = 1 << 8;

  static final int NUMBERS = INTEGER | FRACTION | SCIENTIFIC;
  static final int DATE_TIMES = DATE | LOCAL_TIMESTAMP | UTC_TIMESTAMP | OFFSET_TIMESTAMP;
  static final int SHAPES = NUMBERS | BOOLEAN | DATE_TIMES | TEXT;

  /** The value is present, but empty or surrounded by whitespace. */
  static final int PADDED = 1 << 9;

  /** The options declare that the value means NULL. */
  static final int DECLARED_NULL = 1 << 10;

  /** See {@link NullText}. */
  static final int NULL_TEXT = 1 << 11;

  /** See {@link TotalsLabel#isCandidate}. */
  static final int TOTALS_LABEL = 1 << 12;

  static final int NOT_BASE64 = 1 << 13;
  static final int ROUNDED_AS_DOUBLE = 1 << 14;
  static final int QUOTED_NUMBER_OR_BOOLEAN = 1 << 15;
  static final int JSON_NUMBER = 1 << 16;
  static final int JSON_NESTED = 1 << 17;

  private ValueTraits() {}
}
