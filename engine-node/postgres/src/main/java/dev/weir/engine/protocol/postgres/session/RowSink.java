package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.protocol.postgres.type.Encoder;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.result.BatchSink;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Encodes a result as messages, and passes them on in chunks. Not thread-safe. */
final class RowSink implements BatchSink {

  /** Empties the buffer. Blocking here applies backpressure to the query. */
  @FunctionalInterface
  interface Drain {
    /**
     * Returns false if the client accepts nothing for {@code waitNanos}. The call must then be
     * repeated before more rows are written.
     */
    boolean drain(MessageBuffer full, long waitNanos) throws IOException;
  }

  /** Receives the result's columns, and returns the factory of each batch's row encoder. */
  @FunctionalInterface
  interface Layout {
    Function<VectorSchemaRoot, Encoder> start(List<PgColumn> columns);
  }

  private final MessageBuffer out;
  private final Drain drain;
  private final Layout layout;
  private @Nullable Function<VectorSchemaRoot, Encoder> encoders;
  private long rows;
  private boolean drainPending;

  RowSink(MessageBuffer out, Drain drain, Layout layout) {
    this.out = out;
    this.drain = drain;
    this.layout = layout;
  }

  long rows() {
    return rows;
  }

  @Override
  public void start(Schema schema) {
    try {
      // A query that is retried on another node may start again.
      if (encoders == null) {
        encoders = layout.start(PgColumn.listOf(schema));
      }
    } catch (PgException failure) {
      throw forGateway(failure);
    }
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    int unused = offer(batch, 0, Long.MAX_VALUE);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    int complete = 0;
    long start = System.nanoTime();
    try {
      drainPending = drainPending && !drain.drain(out, waitNanos);
      complete = out.size();
      if (drainPending) {
        return from;
      }
      Encoder encoder = Objects.requireNonNull(encoders).apply(batch);
      int count = batch.getRowCount();
      int row = from;
      while (row < count && !drainPending) {
        encoder.write(row++, out);
        if (out.size() >= MessageBuffer.CHUNK_BYTES) {
          complete = 0;
          drainPending = !drain.drain(out, Math.max(0, waitNanos - (System.nanoTime() - start)));
        }
        complete = out.size();
      }
      rows += row - from;
      return row;
    } catch (PgException failure) {
      throw forGateway(failure);
    } finally {
      // The client must not receive part of a message.
      out.truncate(complete);
    }
  }

  /** The gateway records any other exception than a WeirException as an internal error. */
  private static WeirException forGateway(PgException failure) {
    ErrorCode code =
        switch (failure.state()) {
          case QUERY_CANCELED -> ErrorCode.CANCELLED;
          case PROGRAM_LIMIT_EXCEEDED -> ErrorCode.RESULT_TOO_LARGE;
          default -> ErrorCode.VALUE_ERROR;
        };
    return new WeirException(code, String.valueOf(failure.getMessage()), failure.hint(), failure);
  }
}
