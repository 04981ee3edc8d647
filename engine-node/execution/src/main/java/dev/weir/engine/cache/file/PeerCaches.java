package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import org.jspecify.annotations.Nullable;

/** Reads data files from the caches of other nodes. Thread-safe. */
public interface PeerCaches {
  /** For a node without peers: every read misses. */
  PeerCaches NONE = (peer, desired) -> null;

  /**
   * Reads a range of a data file with a short timeout. Never throws.
   *
   * @return null if the node lacks part of the range, is unreachable or is slow
   */
  byte @Nullable [] read(Neighbour peer, FileRange desired);
}
