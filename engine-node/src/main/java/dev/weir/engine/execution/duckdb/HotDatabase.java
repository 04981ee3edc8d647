package dev.weir.engine.execution.duckdb;

import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import org.duckdb.DuckDBConnection;

/**
 * A file in the SQL engine's own format, with one table in it that nothing changes any more. The
 * engine has it open until it is closed. Thread-safe.
 */
public final class HotDatabase implements AutoCloseable {
  /** What names of such databases start with. */
  static final String PREFIX = "weir_hot_";

  private static final String TABLE = ".main.t";

  private final DuckEngine engine;
  private final String name;
  private final Path file;

  HotDatabase(DuckEngine engine, String name, Path file) {
    this.engine = engine;
    this.name = name;
    this.file = file;
  }

  /** Whether a table, as the SQL engine's plans call it, is one of such a database. */
  public static boolean isRelation(String table) {
    return table.startsWith(PREFIX) && table.endsWith(TABLE);
  }

  /** What stands for its table in a FROM. */
  public String relation() {
    return name + TABLE;
  }

  /** Its file. */
  public Path file() {
    return file;
  }

  /** Has the engine open the file for reading. */
  void open() throws SQLException {
    run("ATTACH " + SqlText.string(file.toString()) + " AS " + name + " (READ_ONLY)");
  }

  private void run(String sql) throws SQLException {
    DuckDBConnection connection = engine.lend();
    boolean usable = false;
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      usable = true;
    } finally {
      engine.giveBack(connection, usable);
    }
  }

  /** Has the engine close the file, and deletes it. Nobody may read it any more. */
  @Override
  public void close() throws IOException {
    try {
      run("DETACH " + name);
    } catch (SQLException e) {
      throw new IOException("the SQL engine does not close " + file, e);
    } finally {
      Files.deleteIfExists(file);
    }
  }
}
