package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.protocol.postgres.session.ClientStatement.Declare;
import dev.weir.engine.protocol.postgres.session.ClientStatement.Fetch;
import dev.weir.engine.protocol.postgres.type.DataRows;
import dev.weir.engine.protocol.postgres.type.DualRows;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.ValueEncoders;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs DECLARE, FETCH and MOVE for one session. A cursor is a named portal. Not thread-safe. */
record CursorRunner(
    SessionState session,
    PreparedObjects prepared,
    ClientChannel client,
    MessageBuffer out,
    RowSink.Drain drain) {

  /** Starts the cursor's query, so that later writes do not affect its rows. */
  void declare(Portal statement, Declare declare) {
    if (!declare.hold() && !session.transaction().mayContinue()) {
      throw Refusals.recorded(
          session,
          statement.sql(),
          new PgException(
              SqlState.NO_ACTIVE_SQL_TRANSACTION,
              "DECLARE CURSOR can only be used in transaction blocks",
              "Send BEGIN first, or declare the cursor WITH HOLD."));
    }
    Portal portal =
        new Portal(
            statement.prepared(),
            statement.typedValues(),
            declare.binary() ? Formats.BINARY : Formats.TEXT);
    prepared.add(declare.name(), portal, portal.valueBytes());
    Cursor rows = new Cursor(client);
    portal.start();
    portal.suspendIn(rows);
    ZoneId zone = session.timeZone();
    AtomicReference<List<PgColumn>> columns = new AtomicReference<>();
    RowSink.Layout layout =
        actual -> {
          columns.set(actual);
          return batch -> DualRows.of(batch, actual, zone);
        };
    Cursor.Producer producer =
        (buffer, cancellation) ->
            session
                .services()
                .executor()
                .execute(
                    new PgRequest(portal.sql(), portal.values(), session, cancellation::onCancel),
                    new RowSink(buffer, rows::offer, layout));
    try {
      session.services().cursors().execute(Tracing.wrap(() -> rows.produce(producer)));
      client.cancellation().onCancel(rows::cancel);
      boolean unused = rows.awaitRows();
    } catch (RuntimeException failure) {
      prepared.closePortal(declare.name());
      throw failure;
    } finally {
      release();
    }
    portal.columns(Objects.requireNonNull(columns.get()));
    portal.declare(
        new SqlCursor(rows, columns.get(), declare.hold(), session.transaction().savepointsSet()));
  }

  /** A cancel request for a later statement must not stop the cursor's query. */
  private void release() {
    client.cancellation().onCancel(() -> {});
  }

  /** Returns the columns that a FETCH returns. */
  List<PgColumn> describe(Fetch fetch) {
    return find(fetch.cursor()).columns();
  }

  /** Returns the formats of a FETCH in a simple query. */
  Formats formatsOf(Fetch fetch) {
    SqlCursor unused = find(fetch.cursor());
    return prepared.portal(fetch.cursor()).formats();
  }

  /**
   * Runs or resumes a FETCH or MOVE, and returns its command tag; null if the portal is suspended.
   *
   * @param rowsMax 0 for all rows
   */
  @Nullable String fetch(Portal portal, Fetch fetch, int rowsMax, boolean describe)
      throws IOException {
    Caller unused = session.caller();
    SqlCursor cursor = find(fetch.cursor());
    client.cancellation().onCancel(cursor::cancel);
    try {
      if (fetch.move()) {
        portal.start();
        return "MOVE " + cursor.move(fetch);
      }
      if (!portal.isStarted()) {
        portal.start();
        requireColumns(portal, cursor.columns(), describe);
        cursor.start(fetch, portal);
        if (describe) {
          portal.prepared().reported(cursor.columns(), false);
          DataRows.describe(cursor.columns(), portal.formats(), out);
        }
      }
      long wanted = rowsMax == 0 ? Long.MAX_VALUE : rowsMax;
      long rows = cursor.read(portal, wanted, out, drain);
      return rows == wanted ? null : "FETCH " + rows;
    } finally {
      release();
    }
  }

  /** A prepared FETCH may have been described for an earlier cursor of the same name. */
  private static void requireColumns(Portal portal, List<PgColumn> actual, boolean describe) {
    List<PgColumn> known = describe ? null : portal.prepared().columns();
    if (known != null && !known.equals(actual)) {
      throw ValueEncoders.staleStatement();
    }
    portal.columns(actual);
  }

  private SqlCursor find(String name) {
    SqlCursor cursor = prepared.portal(name).declared();
    if (cursor == null) {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the portal \"" + name + "\" comes from a Bind message, not from DECLARE",
          "Read it with Execute messages.");
    }
    return cursor;
  }
}
