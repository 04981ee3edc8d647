package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.session.ClientStatement.Fetch;
import dev.weir.engine.protocol.postgres.type.DualRows;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The position of a cursor from DECLARE in the rows of its query. Not thread-safe. */
final class SqlCursor {
  private final Cursor rows;
  private final List<PgColumn> columns;
  private final boolean hold;
  private final long savepoints;
  private boolean committed;

  /** The number of rows that were fetched or skipped. */
  private long position;

  private boolean atEnd;

  /** The last FETCH, and the rows that it has not returned because its portal is suspended. */
  private @Nullable Portal reader;

  private long unread;

  /**
   * Creates the cursor.
   *
   * @param rows encoded as {@link DualRows}
   * @param savepoints the number of savepoints that the session has set so far
   */
  SqlCursor(Cursor rows, List<PgColumn> columns, boolean hold, long savepoints) {
    this.rows = rows;
    this.columns = columns;
    this.hold = hold;
    this.savepoints = savepoints;
  }

  List<PgColumn> columns() {
    return columns;
  }

  /** Returns whether the cursor stays open when the current transaction ends. */
  boolean outlives(boolean commit) {
    return committed || (hold && commit);
  }

  void committed() {
    committed = true;
  }

  /** Returns whether the current transaction has declared the cursor after a savepoint. */
  boolean follows(long savepoint) {
    return !committed && savepoints >= savepoint;
  }

  /** Stops the query. */
  void cancel() {
    rows.cancel();
  }

  /** Runs a MOVE, and returns the number of its command tag. */
  long move(Fetch fetch) {
    start(fetch, null);
    return fetch.count() == 0 ? (isOnRow() ? 1 : 0) : skipUnread();
  }

  /** Goes to the first row of a FETCH, whose portal then calls {@link #read}. */
  void start(Fetch fetch, @Nullable Portal portal) {
    long unused = skipUnread();
    long ahead =
        fetch.direction() == Fetch.Direction.ABSOLUTE ? fetch.count() - position : fetch.count();
    boolean rewinds =
        fetch.direction() == Fetch.Direction.ABSOLUTE
            ? fetch.count() == 0
            : fetch.move() && fetch.count() == -Fetch.ALL;
    boolean backward;
    if (rewinds) {
      backward = position > 0 || atEnd;
    } else if (fetch.count() == 0) {
      backward = !fetch.move() && isOnRow();
    } else {
      backward = ahead <= 0;
    }
    if (backward) {
      throw new PgException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cursor can only scan forward",
          "Close the cursor and declare it again.");
    }
    reader = portal;
    unread = Math.max(0, ahead);
    if (fetch.direction() != Fetch.Direction.FORWARD && unread > 0) {
      unread--;
      long unusedSkipped = skipUnread();
      unread = 1;
    }
  }

  private boolean isOnRow() {
    return position > 0 && !atEnd;
  }

  private long skipUnread() {
    MessageBuffer skipped = new MessageBuffer();
    long start = position;
    while (next(Long.MAX_VALUE, skipped) > 0) {
      skipped.truncate(0);
    }
    return position - start;
  }

  /** Appends further rows of the last FETCH, and returns their number. */
  long read(Portal portal, long rowsMax, MessageBuffer out, RowSink.Drain drain)
      throws IOException {
    if (!portal.equals(reader)) {
      throw new PgException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the cursor has moved since the portal was suspended",
          "Read all rows of a FETCH before the next FETCH or MOVE.");
    }
    Formats formats = portal.formats();
    MessageBuffer chunk = new MessageBuffer();
    long start = position;
    while (next(rowsMax - (position - start), chunk) > 0) {
      DualRows.select(chunk, columns.size(), formats, out);
      chunk.truncate(0);
      if (out.size() >= MessageBuffer.CHUNK_BYTES) {
        boolean unused = drain.drain(out, Long.MAX_VALUE);
      }
    }
    return position - start;
  }

  private int next(long rowsMax, MessageBuffer chunk) {
    if (unread == 0 || rowsMax == 0) {
      return 0;
    }
    if (!rows.awaitRows()) {
      atEnd = true;
      unread = 0;
      return 0;
    }
    int count = rows.transfer(Math.min(unread, rowsMax), chunk);
    position += count;
    unread -= count;
    return count;
  }
}
