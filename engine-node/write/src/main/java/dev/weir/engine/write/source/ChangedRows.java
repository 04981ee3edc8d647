package dev.weir.engine.write.source;

import java.nio.file.Path;

/** Receives the rows of a write before they are committed, again for each attempt. */
@FunctionalInterface
public interface ChangedRows {
  /** Spares a write from staging its rows. */
  ChangedRows NONE = file -> {};

  /**
   * Receives the rows. An exception fails the write.
   *
   * @param file a Parquet file with the table's columns
   */
  void accept(Path file) throws InterruptedException;
}
