package dev.weir.engine.write.maintenance;

import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.TableRelocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.duckdb.DuckDBDriver;

/**
 * Rewrites Parquet position delete files whose data files have moved. Such files are small and
 * rare, so each rewrite uses its own DuckDB instance. Thread-safe.
 */
public final class MovedPositionDeletes implements TableRelocator.PositionDeletes {
  private static final String FIELD_IDS = "{file_path: 2147483546, pos: 2147483545}";

  private final ObjectStore store;
  private final Path folder;

  /**
   * @param folder the directory for temporary files; created on demand
   */
  public MovedPositionDeletes(ObjectStore store, Path folder) {
    this.store = store;
    this.folder = folder;
  }

  @Override
  public long rewrite(String key, UnaryOperator<String> relocate) throws IOException {
    Files.createDirectories(folder);
    Path old = folder.resolve(UUID.randomUUID() + ".parquet");
    Path rewritten = folder.resolve(UUID.randomUUID() + ".parquet");
    try {
      try (InputStream in = store.open(key, 0)) {
        Files.copy(in, old);
      }
      return rewrite(old, rewritten, relocate)
          ? store.moveFile(key, rewritten, PutCondition.NONE).size()
          : Files.size(old);
    } catch (SQLException e) {
      throw new IOException("the position deletes in " + key + " cannot be rewritten", e);
    } finally {
      Files.deleteIfExists(old);
      Files.deleteIfExists(rewritten);
    }
  }

  /** Writes the rewritten file. Returns false, writing nothing, if no path has changed. */
  private static boolean rewrite(Path old, Path rewritten, UnaryOperator<String> relocate)
      throws SQLException {
    String rows = "read_parquet(" + SqlText.string(old.toString()) + ")";
    try (Connection engine = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
        Statement statement = engine.createStatement()) {
      List<String> names = new ArrayList<>();
      try (ResultSet each = statement.executeQuery("SELECT DISTINCT file_path FROM " + rows)) {
        while (each.next()) {
          names.add(each.getString(1));
        }
      }
      if (names.stream().allMatch(name -> relocate.apply(name).equals(name))) {
        return false;
      }
      statement.execute("CREATE TABLE moved (old_path VARCHAR, new_path VARCHAR)");
      try (PreparedStatement insert = engine.prepareStatement("INSERT INTO moved VALUES (?, ?)")) {
        for (String name : names) {
          insert.setString(1, name);
          insert.setString(2, relocate.apply(name));
          insert.execute();
        }
      }
      // Write only the path and position. Iceberg's optional column with a copy of the deleted row
      // is dropped, because readers do not use it.
      statement.execute(
          "COPY (SELECT new_path AS file_path, pos FROM "
              + rows
              + " JOIN moved ON file_path = old_path ORDER BY 1, 2) TO "
              + SqlText.string(rewritten.toString())
              + " (FORMAT parquet, COMPRESSION zstd, FIELD_IDS "
              + FIELD_IDS
              + ")");
      return true;
    }
  }
}
