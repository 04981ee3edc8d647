package dev.weir.engine.cache.file;

import dev.weir.engine.execution.scan.DataFileLocator.Lease;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.NeededRows;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.expressions.Expressions;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * A process that runs random queries on random files, both through a cache and directly, until it
 * is killed. Prints {@code right} or {@code WRONG} for each comparison.
 */
final class QueryingProcess {
  private static final int ASKERS = 3;

  /**
   * Spacing of the queried keys. There are few of them, so each expected result is computed only
   * once.
   */
  private static final int KEY_SPACING = 10_000;

  /** The queries, by the columns they read. */
  private static final Map<Set<Integer>, String> QUERIES =
      Map.of(
          Set.of(1), "SELECT sum(a * 3)::VARCHAR",
          Set.of(2), "SELECT string_agg(DISTINCT b ORDER BY b)",
          Set.of(3), "SELECT sum(c)::VARCHAR",
          Set.of(4), "SELECT sum(d.y)::VARCHAR",
          Set.of(1, 2), "SELECT count(*) FILTER (b = 'text 7')::VARCHAR || max(a + 1)",
          Set.of(), "SELECT count(*)::VARCHAR");

  private final FileCache cache;
  private final DuckDBConnection engine;
  private final Map<String, String> right = new ConcurrentHashMap<>();

  private QueryingProcess(FileCache cache, DuckDBConnection engine) {
    this.cache = cache;
    this.engine = engine;
  }

  static Process start(Path store, Path root, long bytesMax, List<DataFile> files)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                QueryingProcess.class.getName(),
                store.toString(),
                root.toString(),
                Long.toString(bytesMax)));
    for (DataFile file : files) {
      command.add(file.location());
      command.add(Long.toString(file.fileSizeInBytes()));
    }
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  public static void main(String[] arguments) throws Exception {
    FileCache cache =
        TestingFiles.cache(
            new TestingGatedStore(Path.of(arguments[0])),
            Path.of(arguments[1]),
            Long.parseLong(arguments[2]),
            4);
    QueryingProcess process =
        new QueryingProcess(cache, (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:"));
    for (int asker = 0; asker < ASKERS; asker++) {
      Random random = new Random(asker);
      Thread.ofPlatform().start(() -> process.queryForever(arguments, random));
    }
  }

  private void queryForever(String[] arguments, Random random) {
    List<Set<Integer>> kinds = List.copyOf(QUERIES.keySet());
    while (true) {
      int file = 3 + 2 * random.nextInt((arguments.length - 3) / 2);
      Set<Integer> columns = kinds.get(random.nextInt(kinds.size()));
      try {
        compare(
            TestingFiles.at(arguments[file], Long.parseLong(arguments[file + 1])),
            columns,
            QUERIES.get(columns),
            columns.contains(1) && random.nextBoolean()
                ? KEY_SPACING * random.nextInt(TestingTableFile.ROWS / KEY_SPACING)
                : null);
      } catch (Exception | Error e) {
        System.out.println("WRONG " + e);
      }
      if (random.nextInt(10) == 0) {
        cache.save();
      }
    }
  }

  /**
   * @param key the key of the only row to read; null for all rows
   */
  private void compare(DataFile file, Set<Integer> columns, String select, @Nullable Integer key)
      throws SQLException {
    NeededRows rows =
        key == null ? null : new NeededRows(TestingTableFile.SCHEMA, Expressions.equal("a", key));
    String where = key == null ? "" : " WHERE a = " + key;
    String response;
    try (Lease lease =
        cache.lease(List.of(new FileRead(file, columns, rows)), Instant.now().plusSeconds(30))) {
      response = query(select, lease.pathsOf(file.location()), where);
    }
    String path = file.location().substring("file://".length());
    String expected = right.get(select + path + where);
    if (expected == null) {
      expected = query(select, List.of(path), where);
      right.put(select + path + where, expected);
    }
    System.out.println(
        response.equals(expected) ? "right" : "WRONG " + select + where + " of " + path);
  }

  private String query(String select, List<String> paths, String where) throws SQLException {
    try (Connection connection = engine.duplicate();
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                select + " FROM read_parquet(['" + String.join("', '", paths) + "'])" + where)) {
      rows.next();
      return String.valueOf(rows.getString(1));
    }
  }
}
