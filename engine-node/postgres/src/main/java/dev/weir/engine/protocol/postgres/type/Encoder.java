package dev.weir.engine.protocol.postgres.type;

import dev.weir.engine.protocol.postgres.wire.MessageBuffer;

/** Appends a value, or a whole row, of the vectors that it is bound to. Not thread-safe. */
@FunctionalInterface
public interface Encoder {
  /**
   * Appends the content at an index.
   *
   * @throws dev.weir.engine.protocol.postgres.wire.PgException if PostgreSQL's type cannot hold it
   */
  void write(int row, MessageBuffer out);
}
