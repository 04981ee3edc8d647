package dev.weir.engine.write.table;

/**
 * An operation that can be interrupted, such as writing and committing a new table's first rows.
 */
@FunctionalInterface
public interface WriteStep<T> {
  T run() throws InterruptedException;
}
