package dev.weir.engine.gateway.remote;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.wire.BatchAssembler;
import dev.weir.engine.task.wire.BatchMessages;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a compute node's result to a sink as it arrives. The sink is not started until the first
 * batch, so that until then the query can be retried on another node. Not thread-safe.
 */
final class ResultReader implements AutoCloseable {
  private final BufferAllocator allocator;
  private final BatchSink sink;
  private final BatchAssembler batches;
  private @Nullable Schema schema;
  private @Nullable VectorSchemaRoot root;
  private boolean started;

  ResultReader(BufferAllocator allocator, BatchSink sink) {
    this.allocator = allocator;
    this.sink = sink;
    this.batches = new BatchAssembler(allocator);
  }

  /** Returns whether the sink has been started. */
  boolean started() {
    return started;
  }

  void schema(ByteString message) {
    try {
      schema = BatchMessages.schema(message);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  void batch(ByteString piece) throws IOException {
    VectorSchemaRoot rows;
    try (ArrowRecordBatch batch = assemble(piece)) {
      if (batch == null) {
        return;
      }
      rows = start();
      new VectorLoader(rows).load(batch);
    }
    sink.batch(rows);
    rows.clear();
  }

  private @Nullable ArrowRecordBatch assemble(ByteString piece) {
    try {
      return batches.add(piece);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /**
   * Converts a decoding error to a WeirException, because callers would mistake an IOException for
   * a failure of the sink.
   */
  private static WeirException unreadable(IOException cause) {
    return new WeirException(
        ErrorCode.INTERNAL,
        "cannot read the result from the compute node: " + cause.getMessage(),
        "Run the same Weir release on the gateway and the compute nodes.",
        cause);
  }

  /** Completes the sink after the last batch. */
  void end() throws IOException {
    if (!batches.isComplete()) {
      throw unreadable(new IOException("the last batch is incomplete"));
    }
    var unused = start();
    sink.end();
  }

  private VectorSchemaRoot start() throws IOException {
    if (root == null) {
      if (schema == null) {
        throw unreadable(new IOException("the result has no schema"));
      }
      root = VectorSchemaRoot.create(schema, allocator);
      started = true;
      sink.start(schema);
    }
    return root;
  }

  @Override
  public void close() {
    batches.close();
    if (root != null) {
      root.close();
    }
  }
}
