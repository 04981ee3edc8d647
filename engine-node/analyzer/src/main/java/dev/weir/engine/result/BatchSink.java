package dev.weir.engine.result;

import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Receives the batches of a result as they are produced. Called by one thread, in order: {@code
 * start} once, {@code batch} any number of times, and {@code end} once on success. A blocking sink
 * applies backpressure to the query, so a slow client does not increase memory use.
 */
public interface BatchSink {

  /** Receives the schema, before the first batch. */
  void start(Schema schema) throws IOException;

  /** Receives a batch, which is only valid until this method returns. */
  void batch(VectorSchemaRoot batch) throws IOException;

  /**
   * Like {@link #batch} for the rows from index {@code from}, but waits for the client only until
   * {@code waitNanos} have passed. A sink that can block on a client overrides this, so that its
   * query can give up its slot.
   *
   * @param from 0, or the value that the previous call returned for this batch
   * @return the index of the first row that was not accepted
   */
  default int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    batch(batch);
    return batch.getRowCount();
  }

  /**
   * Signals that there are no more batches. The query's statistics may not be final yet, so that a
   * client waiting for rows does not also wait for them.
   */
  default void end() throws IOException {}
}
