package dev.weir.engine.planner;

/**
 * The scan of a table whose data files do not fit in the file cache and pass through a window of it
 * while the statement runs. Thread-safe.
 */
public interface StreamedScan {
  /**
   * Returns the item to use in a FROM clause. It has the table's columns, and is valid only in the
   * session that it was created for.
   */
  String relation();

  /** Returns the bytes that the statement has read from the table so far. */
  long bytesRead();
}
