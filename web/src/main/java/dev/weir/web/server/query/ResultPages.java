package dev.weir.web.server.query;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes a {@link ResultPage} around rows that are already encoded as JSON. */
final class ResultPages {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private ResultPages() {}

  static void write(QueryHandle query, long offset, int limit, OutputStream out)
      throws IOException {
    QueryStatus status = query.status();
    boolean complete = status.state() == QueryState.SUCCEEDED;
    String head =
        "{\"columns\":"
            + JSON.writeValueAsString(status.columns())
            + ",\"offset\":"
            + offset
            + ",\"rowCount\":"
            + status.stats().rowsReturned()
            + ",\"complete\":"
            + complete
            + ",\"rows\":";
    DeferredPrefixStream page =
        new DeferredPrefixStream(head.getBytes(StandardCharsets.UTF_8), out);
    if (status.state().isFinal()) {
      // If the query has failed, this call throws the query's error before any part of the response
      // is written.
      query.writeJsonRows(offset, limit, page);
    } else {
      page.write("[]".getBytes(StandardCharsets.UTF_8));
    }
    page.write('}');
  }

  /**
   * Defers the start of the page until the first write, so that a failure can still become an error
   * response.
   */
  private static final class DeferredPrefixStream extends OutputStream {
    private final byte[] head;
    private final OutputStream out;
    private boolean written;

    private DeferredPrefixStream(byte[] head, OutputStream out) {
      this.head = head;
      this.out = out;
    }

    @Override
    public void write(int b) throws IOException {
      writeHead();
      out.write(b);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      writeHead();
      out.write(bytes, offset, length);
    }

    private void writeHead() throws IOException {
      if (!written) {
        written = true;
        out.write(head);
      }
    }
  }
}
