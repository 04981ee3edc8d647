package dev.weir.engine.protocol.postgres.insert;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of one execution of an INSERT. Immutable. */
public final class BoundRows {
  private final List<List<Cell>> cells;
  private final @Nullable List<List<String>> keys;
  private final boolean certain;
  private final boolean rounded;

  BoundRows(
      List<List<Cell>> cells, @Nullable List<List<String>> keys, boolean certain, boolean rounded) {
    this.cells = cells;
    this.keys = keys;
    this.certain = certain;
    this.rounded = rounded;
  }

  List<List<Cell>> cells() {
    return cells;
  }

  /** Returns the key of each row; empty if rows cannot collide, and null if a key is unknown. */
  public @Nullable List<List<String>> keys() {
    return keys;
  }

  /**
   * Returns whether only a constraint or a collision with the key of another execution can reject
   * the rows.
   */
  public boolean isCertain() {
    return certain;
  }

  /** Returns whether a numeric column without a precision rounds one of the values. */
  public boolean isRounded() {
    return rounded;
  }
}
