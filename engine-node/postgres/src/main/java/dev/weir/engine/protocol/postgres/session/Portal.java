package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.engine.protocol.postgres.wire.Formats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A prepared statement with its parameter values, and the state of its execution. Not thread-safe.
 */
final class Portal {
  private final Prepared prepared;
  private final List<PgValue> values;
  private final Formats formats;
  private @Nullable List<PgColumn> columns;
  private @Nullable Cursor cursor;
  private @Nullable SqlCursor declared;
  private boolean started;

  /**
   * Creates the portal.
   *
   * @param formats the formats of the result columns
   */
  Portal(Prepared prepared, List<PgValue> values, Formats formats) {
    this.prepared = prepared;
    this.values = values;
    this.formats = formats;
  }

  Prepared prepared() {
    return prepared;
  }

  String sql() {
    return prepared.sqlFor(values);
  }

  List<@Nullable Object> values() {
    return values.stream().<@Nullable Object>map(PgValue::value).toList();
  }

  List<PgValue> typedValues() {
    return values;
  }

  Formats formats() {
    return formats;
  }

  /** Returns the result columns; null until the portal is described or has a result. */
  @Nullable List<PgColumn> columns() {
    return columns;
  }

  void columns(List<PgColumn> result) {
    formats.requireCount(result.size());
    columns = result;
  }

  /** Returns the suspended query; null if there is none. */
  @Nullable Cursor cursor() {
    return cursor;
  }

  void suspendIn(Cursor running) {
    cursor = running;
  }

  /** Returns the cursor of a portal that DECLARE has created; null for any other portal. */
  @Nullable SqlCursor declared() {
    return declared;
  }

  void declare(SqlCursor position) {
    declared = position;
  }

  /** Returns the approximate size of the strings and byte arrays among the values. */
  long valueBytes() {
    long bytes = 0;
    for (PgValue value : values) {
      bytes +=
          switch (value.value()) {
            case String string -> 2L * string.length();
            case byte[] binary -> binary.length;
            case null, default -> 0;
          };
    }
    return bytes;
  }

  boolean isStarted() {
    return started;
  }

  void start() {
    started = true;
  }

  /** Stops the suspended query, if any. */
  void close() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }
}
