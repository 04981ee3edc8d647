package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.peer.PostgresPeer;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures the PostgreSQL protocol through pgjdbc: a round trip against Flight SQL's, a large
 * result against PostgreSQL's, and the cost of idle connections.
 */
public final class PostgresProtocolBenchmark implements Benchmark {
  private static final Target ROUND_TRIP = Target.atMost(1);
  private static final Target LARGE_RESULT = Target.atMost(1.5);
  private static final int FETCH_ROWS = 10_000;

  /** The result of the memory check is this many times as large as the timed one. */
  private static final int MEMORY_FACTOR = 10;

  private static final long GROWTH_MEGABYTES_MAX = 100;

  /** The JVM starts and stops threads of its own, so the count is never exactly constant. */
  private static final int THREADS_MAX = 20;

  /** Both engines compute the same rows from this statement. */
  private static final String TABLE =
      """
      CREATE TABLE wire_rows AS
      SELECT i::BIGINT AS id, (i %% 1000)::INTEGER AS category,
        (i %% 100000 * 0.01)::DECIMAL(12,2) AS amount, i::FLOAT8 / 7 AS ratio,
        'customer ' || (i %% 50000) AS name,
        TIMESTAMP '2024-01-01' + i * INTERVAL '1 second' AS placed
      FROM generate_series(1, %d) AS g(i)
      """;

  private long queries;

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    WeirInstance weir = run.current();
    try (Connection connection = connect(weir.process())) {
      roundTrip(run, weir, connection);
      largeResult(run, weir, connection);
    }
    idleConnections(run, weir.process());
  }

  private static Connection connect(WeirProcess weir) throws SQLException {
    return DriverManager.getConnection("jdbc:" + weir.postgresUrl(), "admin", weir.token());
  }

  private static void roundTrip(BenchRun run, WeirInstance weir, Connection connection)
      throws Exception {
    List<Samples> times =
        InterleavedTimer.measure(
            run.choose(2_000, 1),
            run.choose(1_000, 2),
            List.of(
                () -> read(connection, "SELECT 1"),
                () -> weir.flight().execute("SELECT 1", batch -> {})));
    report(run, "SELECT 1 through pgjdbc, median", "Flight SQL", times, ROUND_TRIP);
  }

  private void largeResult(BenchRun run, WeirInstance weir, Connection connection)
      throws Exception {
    int rows = run.choose(1_000_000, 10_000);
    try (PostgresPeer postgres = new PostgresPeer();
        Connection peer = postgres.connect()) {
      weir.rest().run(TABLE.formatted(rows));
      postgres.run(TABLE.formatted(rows));
      postgres.run("VACUUM ANALYZE wire_rows");
      // pgjdbc fetches in parts only inside a transaction.
      connection.setAutoCommit(false);
      peer.setAutoCommit(false);
      String sql = "SELECT * FROM wire_rows";
      boolean equal = read(connection, sql) == read(peer, sql);
      run.report()
          .add(
              BenchResult.absolute(
                  "pgjdbc results equal to PostgreSQL's", equal ? "yes" : "no", "yes", equal));
      // The comparison has warmed up both sides.
      List<Samples> times =
          InterleavedTimer.measure(
              0,
              run.choose(5, 1),
              List.of(() -> read(connection, uncached(sql)), () -> read(peer, sql)));
      report(
          run,
          "%,d rows through pgjdbc, median".formatted(rows),
          "PostgreSQL",
          times,
          LARGE_RESULT);
    }
    memory(run, weir.process(), connection, rows);
  }

  private String uncached(String sql) {
    return "WITH unused AS (SELECT " + ++queries + ") " + sql;
  }

  private static void memory(BenchRun run, WeirProcess weir, Connection connection, int rows)
      throws SQLException, IOException {
    String what = "growth of resident memory during %,d rows".formatted(rows * MEMORY_FACTOR);
    long before = weir.residentBytes();
    if (before < 0) {
      run.report().add(BenchResult.notMeasured(what, "this system has no /proc"));
      return;
    }
    long peak = before;
    String sql = String.join(" UNION ALL ", Collections.nCopies(MEMORY_FACTOR, "FROM wire_rows"));
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(FETCH_ROWS);
      try (ResultSet result = statement.executeQuery(sql)) {
        for (long row = 0; result.next(); row++) {
          peak = row % FETCH_ROWS == 0 ? Math.max(peak, weir.residentBytes()) : peak;
        }
      }
    }
    long growth = (peak - before) / 1_000_000;
    run.report()
        .add(
            BenchResult.absolute(
                what,
                growth + " MB",
                "≤ " + GROWTH_MEGABYTES_MAX + " MB",
                growth <= GROWTH_MEGABYTES_MAX));
  }

  private static void idleConnections(BenchRun run, WeirProcess weir) throws Exception {
    int count = run.choose(500, 50);
    String what = "additional threads for " + count + " idle connections";
    long before = weir.threads();
    if (before < 0) {
      run.report().add(BenchResult.notMeasured(what, "this system has no /proc"));
      return;
    }
    List<Connection> idle = new ArrayList<>();
    try {
      while (idle.size() < count) {
        idle.add(connect(weir));
        read(idle.getLast(), "SELECT 1");
      }
      long added = Math.max(0, weir.threads() - before);
      run.report()
          .add(
              BenchResult.absolute(
                  what, Long.toString(added), "≤ " + THREADS_MAX, added <= THREADS_MAX));
    } finally {
      for (Connection connection : idle) {
        connection.close();
      }
    }
  }

  /** Reads every value, and returns a checksum that does not depend on the order of the rows. */
  private static long read(Connection connection, String sql) throws SQLException {
    long checksum = 0;
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(FETCH_ROWS);
      try (ResultSet rows = statement.executeQuery(sql)) {
        int columns = rows.getMetaData().getColumnCount();
        while (rows.next()) {
          long hash = 0;
          for (int column = 1; column <= columns; column++) {
            hash = hash * 31 + rows.getObject(column).hashCode();
          }
          checksum += hash * hash;
        }
      }
    }
    return checksum;
  }

  private static void report(
      BenchRun run, String what, String peer, List<Samples> times, Target target) {
    run.report()
        .add(
            BenchResult.ratio(
                what,
                Quantity.medianOf(times.get(0)),
                peer,
                Quantity.medianOf(times.get(1)),
                target));
  }
}
