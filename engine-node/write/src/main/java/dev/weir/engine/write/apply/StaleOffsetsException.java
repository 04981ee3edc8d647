package dev.weir.engine.write.apply;

import org.apache.iceberg.catalog.TableIdentifier;

/**
 * A {@link ChangeSet} expected other property values than the table has. Another applier has
 * committed, or an earlier attempt whose outcome was unknown. The caller must read the offsets
 * again and continue from there.
 */
public final class StaleOffsetsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StaleOffsetsException(TableIdentifier table) {
    super("the stream offsets of " + table + " have changed since they were read");
  }
}
