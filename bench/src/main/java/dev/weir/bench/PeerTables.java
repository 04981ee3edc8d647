package dev.weir.bench;

import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.PythonPeer;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Opens peers with tables in their own storage formats. The tables are loaded once and cached, and
 * each peer receives a copy that it may change.
 *
 * @param files Parquet file by table name; the content of a path must never change
 */
public record PeerTables(BenchRun run, Map<String, Path> files) {
  private static final String DATABASE = "tables.duckdb";

  /** Opens DuckDB. Its tables have no index, which scans would not use. */
  public DuckPeer openDuckDb() throws IOException, SQLException {
    long version;
    try (DuckPeer duck = new DuckPeer(run.allocator())) {
      version = duck.queryLong("SELECT (hash(version()) >> 1)::BIGINT");
    }
    return DuckPeer.inFile(
        run.allocator(),
        copy("duckdb", Long.toString(version), this::loadDuckDb).resolve(DATABASE));
  }

  /**
   * Opens ClickHouse. Its MergeTree tables are sorted by the column {@code id} and fully merged.
   */
  public PythonPeer openClickHouse() throws IOException {
    String version = String.join(" ", PythonPeer.PACKAGES.get("clickhouse"));
    return PythonPeer.startClickHouse(copy("clickhouse", version, this::loadClickHouse));
  }

  private Path copy(String engine, String version, DirectoryCache.Generator load)
      throws IOException {
    Path cached = run.cache().directory(engine + "-tables", version + new TreeMap<>(files), load);
    return DirectoryCache.copy(cached, run.createDirectory(engine));
  }

  private void loadDuckDb(Path folder) throws SQLException {
    run.report().progress("loading DuckDB's tables (once)");
    try (DuckPeer duck = DuckPeer.inFile(run.allocator(), folder.resolve(DATABASE))) {
      for (Map.Entry<String, Path> table : files.entrySet()) {
        duck.createTable(table.getKey(), List.of(table.getValue()));
      }
      duck.run("CHECKPOINT");
    }
  }

  private void loadClickHouse(Path folder) throws IOException, SQLException {
    run.report().progress("loading ClickHouse's tables (once)");
    try (DuckPeer duck = new DuckPeer(run.allocator());
        PythonPeer peer = PythonPeer.startClickHouse(folder)) {
      for (Map.Entry<String, Path> table : files.entrySet()) {
        String name = table.getKey();
        String columns =
            duck.columnsOf(table.getValue()).replace("VARCHAR", "LowCardinality(String)");
        peer.require(
            "CREATE TABLE %s (%s) ENGINE MergeTree ORDER BY id SETTINGS old_parts_lifetime = 0"
                .formatted(name, columns));
        peer.require(
            "INSERT INTO %s SELECT * FROM file(%s, Parquet)"
                .formatted(name, SqlText.string(table.getValue().toString())));
        peer.require("OPTIMIZE TABLE " + name + " FINAL");
      }
    }
  }
}
