package dev.weir.engine.result;

/** Stores query results until they expire. Bounded in bytes. Thread-safe. */
public interface ResultSpool {

  /**
   * Opens a writer for the result of one query.
   *
   * @param queryId names the file if the result is too large for memory
   * @param bytesMax size limit in Arrow bytes; exceeding it fails with RESULT_TOO_LARGE
   */
  ResultWriter open(String queryId, long bytesMax);

  /** Returns the space for the unsent rows of streamed results. */
  OverflowStore overflow();

  /** Receives the batches of one result. Not thread-safe. */
  interface ResultWriter extends BatchSink, AutoCloseable {

    /**
     * Completes the result and returns a reference that the caller must close. Must be called once,
     * after the last batch.
     *
     * @param truncated whether rows were omitted
     */
    StoredResult finish(boolean truncated) throws java.io.IOException;

    /** Discards the written data, unless {@link #finish} was called. */
    @Override
    void close();
  }
}
