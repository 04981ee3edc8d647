package dev.weir.engine.gateway.local;

import dev.weir.engine.execution.memory.MemoryWatch.Output;
import dev.weir.engine.result.BatchSink;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** A sink that lets a result restart as long as no rows have been written. */
public final class RestartableSink implements BatchSink {
  private final BatchSink sink;
  private boolean started;
  private volatile Output output = Output.NONE;

  public RestartableSink(BatchSink sink) {
    this.sink = sink;
  }

  /** Returns whether rows or the end of the result have been written. */
  boolean hasOutput() {
    return output != Output.NONE;
  }

  /** May be called from any thread. */
  Output output() {
    return output;
  }

  @Override
  public void start(Schema schema) throws IOException {
    if (!started) {
      started = true;
      sink.start(schema);
    }
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    output = Output.SENDING;
    sink.batch(batch);
    output = Output.STARTED;
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    output = Output.SENDING;
    int next = sink.offer(batch, from, waitNanos);
    output = Output.STARTED;
    return next;
  }

  @Override
  public void end() throws IOException {
    output = Output.SENDING;
    sink.end();
  }
}
