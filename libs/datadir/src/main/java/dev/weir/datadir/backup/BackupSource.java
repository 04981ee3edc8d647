package dev.weir.datadir.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;

/** A running Weir that is backed up. Thread-safe. */
public interface BackupSource {
  /** The entry of {@link #point} with the files of tables, one {@link NamedFile} a line. */
  String TABLES = "tables.jsonl";

  /**
   * The entry of {@link #point} with the tables that reference files outside of their location, as
   * a JSON array of locations. Absent if there are none.
   */
  String INCOMPLETE = "incomplete-tables.json";

  /**
   * A file of a table, which never changes.
   *
   * @param key in the object store
   * @param size bytes; -1 when it is missing
   * @param modifiedEpochMillis when it was written
   */
  record NamedFile(String key, long size, long modifiedEpochMillis) {}

  /**
   * All other files as they are at one moment, under their paths in the data folder, and the list
   * of the files that tables have at that moment: a zip file. The caller closes it.
   */
  InputStream point() throws IOException;

  /**
   * The bytes of a table's file. The caller closes it.
   *
   * @throws NoSuchFileException when it was removed since
   */
  InputStream open(String key) throws IOException;
}
