package dev.weir.engine.gateway;

import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.QueryCanceller;
import java.io.IOException;

/** A query that reads no table data, so that the gateway answers it without a compute node. */
@FunctionalInterface
public interface LocalQuery {

  /**
   * Computes the result on the calling thread.
   *
   * @param canceller stops the query when it is cancelled or its deadline passes
   * @throws IOException if the sink fails
   */
  void run(QueryCanceller canceller, BatchSink sink) throws IOException;
}
