package dev.weir.engine.execution.duckdb;

import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * A DuckDB database file that holds one immutable table of the hot tier, the local cache of tables
 * in DuckDB's native format. The file stays attached to DuckDB until closed. Thread-safe.
 */
public final class HotDatabase implements AutoCloseable {
  /** Prefix of the names under which hot tier databases are attached. */
  static final String PREFIX = "weir_hot_";

  private static final String TABLE = ".main.t";

  private final DuckEngine engine;
  private final String name;
  private final Path file;
  private final HotContents contents;
  private final int rowGroupRows;

  HotDatabase(DuckEngine engine, String name, Path file, HotContents contents, int rowGroupRows) {
    this.engine = engine;
    this.name = name;
    this.file = file;
    this.contents = contents;
    this.rowGroupRows = rowGroupRows;
  }

  /** Returns whether a table name from a DuckDB plan refers to a hot tier database. */
  public static boolean isRelation(String table) {
    return table.startsWith(PREFIX) && table.endsWith(TABLE);
  }

  /** Returns the qualified table name for use in a FROM clause. */
  public String relation() {
    return relationIn(name);
  }

  static String relationIn(String database) {
    return database + TABLE;
  }

  /** Returns the data files whose rows the table holds. */
  public HotContents contents() {
    return contents;
  }

  /** Returns the maximum number of rows in a row group, which the file itself does not record. */
  int rowGroupRows() {
    return rowGroupRows;
  }

  /** Returns the path of the database file. */
  public Path file() {
    return file;
  }

  /** Attaches the file to DuckDB read-only. */
  void open() throws SQLException {
    engine.runPooled(
        "ATTACH "
            + SqlText.string(file.toString())
            + " AS "
            + name
            + " (READ_ONLY, ROW_GROUP_SIZE "
            + rowGroupRows
            + ")");
  }

  /** Detaches and deletes the file. No query may still be reading it. */
  @Override
  public void close() throws IOException {
    try {
      engine.runPooled("DETACH " + name);
    } catch (SQLException e) {
      throw new IOException("DuckDB failed to detach " + file, e);
    } finally {
      Files.deleteIfExists(file);
    }
  }
}
