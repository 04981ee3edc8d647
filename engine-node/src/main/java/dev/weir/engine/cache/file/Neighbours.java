package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import org.jspecify.annotations.Nullable;

/** Data files on the disks of other nodes. Thread-safe. */
public interface Neighbours {
  /** There are no other nodes. */
  Neighbours NONE = (neighbour, wanted) -> null;

  /**
   * Some bytes of a data file. Never throws, and does not wait long.
   *
   * @return null when that node does not have all of them, is gone or is slow
   */
  byte @Nullable [] read(Neighbour neighbour, FileRange wanted);
}
