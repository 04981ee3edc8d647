package dev.weir.engine.execution.hot;

import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.sql.SqlText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * A DuckDB database file that holds one table of the hot tier, the local cache of tables in
 * DuckDB's native format, and its {@link HotContents}. Both change in one transaction, so they
 * agree after a crash. The file stays attached to DuckDB until closed. Thread-safe.
 */
public final class HotDatabase implements AutoCloseable {
  /** Prefix of the names under which hot tier databases are attached. */
  public static final String PREFIX = "weir_hot_";

  /** DuckDB's default row group size. */
  static final int ROW_GROUP_ROWS_MAX = 122_880;

  private static final String TABLE = ".main.t";

  private final DuckEngine engine;
  private final String name;
  private final Path file;

  /** Set before {@link HotDatabaseBuilder} returns the database. */
  private volatile HotContents contents;

  HotDatabase(DuckEngine engine, Path directory, long number) {
    this.engine = engine;
    this.name = PREFIX + number;
    this.file = directory.resolve(number + ".duckdb");
  }

  /** Returns whether a table name from a DuckDB plan refers to a hot tier database. */
  public static boolean isRelation(String table) {
    return table.startsWith(PREFIX) && table.endsWith(TABLE);
  }

  /** Returns the qualified table name for use in a FROM clause. */
  public String relation() {
    return name + TABLE;
  }

  String contentsRelation() {
    return name + ".main.contents";
  }

  public HotContents contents() {
    return contents;
  }

  void setContents(HotContents committed) {
    contents = committed;
  }

  /** Returns the path of the database file. */
  public Path file() {
    return file;
  }

  private Path log() {
    return Path.of(file + ".wal");
  }

  /** Returns the size of the file and its write-ahead log. */
  public long bytes() {
    return file.toFile().length() + log().toFile().length();
  }

  /**
   * Attaches the file, creating it if necessary.
   *
   * @param options further options, each after a comma
   */
  void attach(int rowGroupRows, String options) throws SQLException {
    engine.runPooled(
        "ATTACH %s AS %s (TYPE duckdb, ROW_GROUP_SIZE %s%s)"
            .formatted(SqlText.string(file.toString()), name, rowGroupRows, options));
  }

  /** Attaches an existing file and reads its contents. */
  void load() throws SQLException, IOException {
    attach(ROW_GROUP_ROWS_MAX, "");
    String query =
        "SELECT json, (SELECT count(*) FROM " + relation() + ") FROM " + contentsRelation();
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      if (!row.next()) {
        throw new IOException("the file is incomplete");
      }
      contents = HotContents.fromJson(row.getString(1));
      if (contents.rows() != row.getLong(2)) {
        throw new IOException("the file has the wrong number of rows");
      }
    }
    if (contents.header().rowGroupRows() != ROW_GROUP_ROWS_MAX) {
      detach();
      attach(contents.header().rowGroupRows(), "");
    }
  }

  /** Returns whether the write-ahead log has changes, and none within {@code quiet}. */
  public boolean needsCheckpoint(Duration quiet) {
    File log = log().toFile();
    return log.length() > 0 && System.currentTimeMillis() - log.lastModified() > quiet.toMillis();
  }

  /** Compresses recent changes into the file, which frees their memory. Queries may be running. */
  public void checkpoint() throws IOException {
    run("CHECKPOINT " + name);
  }

  /** Detaches the file and leaves it on disk. No query may still be reading it. */
  public void detach() throws IOException {
    run("DETACH DATABASE IF EXISTS " + name);
  }

  private void run(String sql) throws IOException {
    try {
      engine.runPooled(sql);
    } catch (SQLException e) {
      throw new IOException("DuckDB failed to write " + file, e);
    }
  }

  /** Detaches and deletes the file. No query may still be reading it. */
  @Override
  public void close() throws IOException {
    try {
      detach();
    } finally {
      Files.deleteIfExists(file);
      Files.deleteIfExists(log());
    }
  }
}
