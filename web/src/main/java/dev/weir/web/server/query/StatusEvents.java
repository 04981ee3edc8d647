package dev.weir.web.server.query;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * Streams a query's status as server-sent events. The request's own virtual thread waits for
 * updates and writes them, so a slow client does not delay others.
 */
final class StatusEvents implements StreamingOutput {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /** Maximum number of updates buffered for a slow client; the oldest are dropped beyond it. */
  private static final int BUFFERED_UPDATES_MAX = 32;

  private final QueryHandle query;
  private final BlockingDeque<QueryStatus> updates =
      new LinkedBlockingDeque<>(BUFFERED_UPDATES_MAX);

  StatusEvents(QueryHandle query) {
    this.query = query;
  }

  /** Writes events until the final status is sent or the client disconnects. */
  @Override
  public void write(OutputStream out) throws IOException {
    try (QueryHandle.Subscription subscription = query.follow(this::post)) {
      QueryStatus status;
      do {
        status = updates.takeFirst();
        out.write(event(status).getBytes(StandardCharsets.UTF_8));
        out.flush();
      } while (!status.state().isFinal());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the server is shutting down");
    }
  }

  /**
   * Queues an update, dropping the oldest if the buffer is full. Called by one thread at a time.
   */
  private void post(QueryStatus status) {
    while (!updates.offerLast(status)) {
      updates.pollFirst();
    }
  }

  private static String event(QueryStatus status) throws IOException {
    // Compact JSON contains no raw line breaks, so it fits on a single data line.
    return "event: status\ndata: "
        + JSON.writeValueAsString(JSON.<ObjectNode>valueToTree(status).without("access"))
        + "\n\n";
  }
}
