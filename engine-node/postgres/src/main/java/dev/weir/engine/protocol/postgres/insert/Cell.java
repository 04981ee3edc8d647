package dev.weir.engine.protocol.postgres.insert;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value that one execution gives to one column.
 *
 * @param expression SQL in which {@code $1}, {@code $2} and so on are the strings of {@code slots}
 * @param certain whether the column is certain to accept the value
 */
record Cell(String expression, List<@Nullable String> slots, boolean certain) {
  private static final String EXACT = "$1";

  /** Returns the cell of a value in the column's type. Equal values have equal strings. */
  static Cell exact(@Nullable String text, boolean certain) {
    return new Cell(EXACT, Collections.singletonList(text), certain);
  }

  /** Returns the string of an exact value that is certain; null for NULL and any other cell. */
  @Nullable String canonical() {
    return isKnown() ? slots.getFirst() : null;
  }

  /** Returns whether the cell is an exact value, or NULL, that is certain. */
  boolean isKnown() {
    return certain && expression.equals(EXACT);
  }
}
