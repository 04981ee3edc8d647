package dev.weir.engine.cache.file;

import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;

/**
 * Writes Parquet files of a few megabytes with columns 1 to 4: a number, a dictionary-encoded
 * string with a Bloom filter, a wide number, and a struct.
 */
final class TestingTableFile {
  static final int ROWS = 400_000;

  /** The schema of the first column. */
  static final Schema SCHEMA = new Schema(Types.NestedField.optional(1, "a", Types.LongType.get()));

  private TestingTableFile() {}

  static DataFile write(ObjectStore store, Path scratch, int seed) throws Exception {
    Path file = scratch.resolve("t" + seed + ".parquet");
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "COPY (SELECT range + %d AS a, 'text ' || (range %% 1000) AS b, hash(range + %d) AS c, {'x': range, 'y': hash(range)} AS d FROM range(%d)) TO '%s' (FORMAT parquet, PARQUET_VERSION v2, COMPRESSION zstd, ROW_GROUP_SIZE 40960, FIELD_IDS {a: 1, b: 2, c: 3, d: {__duckdb_field_id: 4, x: 5, y: 6}})"
              .formatted(seed, seed, ROWS, file));
    }
    store.putFile(file.getFileName().toString(), file, PutCondition.NONE);
    long size = Files.size(file);
    Files.delete(file);
    return TestingFiles.at(store.locationOf(file.getFileName().toString()), size);
  }

  /** Returns the result of a query on a file, using a plain DuckDB instance. */
  static String query(String select, String path) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(select + " FROM read_parquet('" + path + "')")) {
      rows.next();
      return rows.getString(1);
    }
  }

  /** Returns the disk space that a file occupies. */
  static long allocatedBytes(String path) throws IOException {
    Process process = new ProcessBuilder("stat", "-c", "%b %B", path).start();
    String[] blocks = new String(process.getInputStream().readAllBytes()).strip().split(" ");
    return Long.parseLong(blocks[0]) * Long.parseLong(blocks[1]);
  }
}
