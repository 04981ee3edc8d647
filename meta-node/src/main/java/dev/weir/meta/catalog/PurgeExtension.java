package dev.weir.meta.catalog;

/** Lets the {@link TablePurger} delete the parts of a table that Iceberg does not know. */
public interface PurgeExtension {
  PurgeExtension NONE = new PurgeExtension() {};

  /** Deletes further files of a table, before its metadata is deleted. A failure is retried. */
  default void deleteFiles(String tableLocation) {}

  /** Deletes the stored state of tables that no longer exist. Runs after every scan. */
  default void deleteState() {}
}
