package dev.weir.engine.protocol.postgres.copy;

import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.ErrorReport;
import dev.weir.engine.protocol.postgres.wire.FrontendMessage;
import dev.weir.engine.protocol.postgres.wire.MessageParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The data that a client sends for COPY FROM STDIN, up to its CopyDone. Not thread-safe. */
public final class CopyInput extends InputStream {
  private final ClientChannel client;
  private ByteBuffer data = ByteBuffer.allocate(0);
  private boolean done;

  public CopyInput(ClientChannel client) {
    this.client = client;
  }

  @Override
  public int read() throws IOException {
    return fill() ? Byte.toUnsignedInt(data.get()) : -1;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    if (!fill()) {
      return -1;
    }
    int count = Math.min(length, data.remaining());
    data.get(to, offset, count);
    return count;
  }

  private boolean fill() throws IOException {
    while (!done && !data.hasRemaining()) {
      switch (MessageParser.parse(client.take())) {
        case FrontendMessage.CopyData more -> data = more.data();
        case FrontendMessage.Signal.COPY_DONE -> done = true;
        // Clients send these after Execute, before they know that the statement is a COPY.
        case FrontendMessage.Signal.SYNC, FrontendMessage.Signal.FLUSH -> {}
        case FrontendMessage.CopyFail failure ->
            throw new PgException(
                SqlState.QUERY_CANCELED, "COPY from stdin failed: " + failure.reason(), null);
        default -> {
          // The client has lost track of the protocol, so no later message can be trusted.
          PgException violation = PgException.protocolViolation("unexpected message during COPY");
          client.fail(ErrorReport.of(violation));
          throw violation;
        }
      }
    }
    return !done;
  }
}
