package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.peer.PostgresPeer;
import dev.weir.bench.weir.WeirProcess;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Measures a pgjdbc batch of one prepared INSERT or upsert, with its commit, against PostgreSQL.
 */
public final class ExecuteManyBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(5);
  private static final String TABLE =
      "CREATE TABLE batched (id BIGINT PRIMARY KEY, amount DECIMAL(12,2), name TEXT)";
  private static final String INSERT = "INSERT INTO batched VALUES (?, ?, ?)";
  private static final String UPSERT =
      INSERT + " ON CONFLICT (id) DO UPDATE SET amount = excluded.amount, name = excluded.name";

  /** One server's table, whose keys ascend from batch to batch. */
  private static final class Loader {
    private final Connection connection;
    private long next;

    Loader(Connection connection) throws SQLException {
      this.connection = connection;
      try (Statement statement = connection.createStatement()) {
        statement.execute(TABLE);
      }
      connection.setAutoCommit(false);
    }

    void load(String sql, int rows, int existing) throws SQLException {
      next -= existing;
      try (PreparedStatement insert = connection.prepareStatement(sql)) {
        for (int row = 0; row < rows; row++, next++) {
          insert.setLong(1, next);
          insert.setBigDecimal(2, BigDecimal.valueOf(row, 2));
          insert.setString(3, "customer " + row);
          insert.addBatch();
        }
        insert.executeBatch();
      }
      connection.commit();
    }
  }

  @Override
  public String name() {
    return "executemany";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    WeirProcess process = run.current().process();
    try (PostgresPeer postgres = new PostgresPeer();
        Connection peer = postgres.connect();
        Connection weir =
            DriverManager.getConnection(
                "jdbc:" + process.postgresUrl(), "admin", process.token())) {
      List<Loader> loaders = List.of(new Loader(weir), new Loader(peer));
      int rows = run.choose(10_000, 500);
      compare(run, "%,d inserts".formatted(rows), loaders, INSERT, rows, 0);
      compare(run, "%,d upserts".formatted(rows), loaders, UPSERT, rows, rows / 2);
    }
  }

  private static void compare(
      BenchRun run, String what, List<Loader> loaders, String sql, int rows, int existing)
      throws Exception {
    List<Samples> times =
        InterleavedTimer.measure(
            run.choose(10, 0),
            run.choose(9, 1),
            loaders.stream()
                .<InterleavedTimer.Contender>map(each -> () -> each.load(sql, rows, existing))
                .toList());
    run.report()
        .add(
            BenchResult.ratio(
                "a batch of " + what + " through pgjdbc, median",
                Quantity.medianOf(times.get(0)),
                "PostgreSQL",
                Quantity.medianOf(times.get(1)),
                TARGET));
  }
}
