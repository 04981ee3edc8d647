package dev.weir.engine.protocol.flight;

import dev.weir.engine.result.BatchSink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * The rows of a statement that has effects, such as a refresh. The statement must run exactly once,
 * whether or not the client fetches, so its ticket carries the rows instead of the statement.
 */
final class InlineResult implements BatchSink {
  private byte[] packed = new byte[0];

  @Override
  public void start(Schema schema) {
    packed = schema.serializeAsMessage();
  }

  /** Receives the only batch of a command. */
  @Override
  public void batch(VectorSchemaRoot batch) {
    packed = FlightParameters.pack(batch);
  }

  StatementTicket toTicket(ClientSession session) {
    return StatementTicket.of("", session, packed);
  }

  /** Sends the rows of a ticket without a statement. */
  static void replay(StatementTicket ticket, BufferAllocator allocator, BatchSink sink)
      throws IOException {
    try (ArrowStreamReader reader =
        new ArrowStreamReader(new ByteArrayInputStream(ticket.parameters()), allocator)) {
      sink.start(reader.getVectorSchemaRoot().getSchema());
      if (reader.loadNextBatch()) {
        sink.batch(reader.getVectorSchemaRoot());
      }
    }
  }
}
