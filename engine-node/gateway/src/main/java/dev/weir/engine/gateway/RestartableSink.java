package dev.weir.engine.gateway;

import dev.weir.engine.result.BatchSink;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** A sink that lets a result restart as long as no rows have been written. */
final class RestartableSink implements BatchSink {
  private final BatchSink sink;
  private boolean started;
  private volatile boolean hasOutput;

  RestartableSink(BatchSink sink) {
    this.sink = sink;
  }

  /** Returns whether rows or the end of the result have been written. */
  boolean hasOutput() {
    return hasOutput;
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
    hasOutput = true;
    sink.batch(batch);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    hasOutput = true;
    return sink.offer(batch, from, waitNanos);
  }

  @Override
  public void end() throws IOException {
    hasOutput = true;
    sink.end();
  }
}
