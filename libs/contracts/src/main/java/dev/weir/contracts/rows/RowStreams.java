package dev.weir.contracts.rows;

import dev.weir.contracts.caller.Caller;
import java.io.IOException;
import java.io.InputStream;

/** Accepts batches of upserts and deletes for tables with a primary key. Thread-safe. */
public interface RowStreams {
  /**
   * Reads a batch and stores it durably. An invalid row is rejected without failing the batch.
   *
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST, BODY_TOO_LARGE, TABLE_NOT_FOUND,
   *     PERMISSION_DENIED, BACKLOG_FULL, OFFSET_OUT_OF_ORDER, UNAVAILABLE or the code of an invalid
   *     row if no row was accepted; PARTIALLY_APPLIED if the commit rejected some;
   *     COMMIT_STATE_UNKNOWN if the rows may have been accepted; DEADLINE_EXCEEDED if they were
   *     accepted but did not become visible in time
   * @throws IOException if reading the body fails
   */
  RowReceipt send(RowBatch batch, InputStream body) throws IOException;

  /**
   * Returns the offsets of one of the caller's channels.
   *
   * @param table {@code namespace.table}
   */
  ChannelStatus findChannel(Caller caller, String table, String channel);
}
