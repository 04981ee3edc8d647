package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.weir.WeirInstance;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * Measures how the lookup of one table's columns after DDL grows with the catalog, as dbt and
 * pgjdbc send it over the PostgreSQL protocol.
 */
public final class CatalogBenchmark implements Benchmark {
  private static final Target GROWTH = Target.atMost(1.5);
  private static final int FACTOR = 10;
  private static final int COLUMNS = 4;
  private static final List<String> LOOKUPS = List.of("information_schema", "pgjdbc's getColumns");

  private int changes;

  private interface Lookup {
    ResultSet columnsOf(String table) throws SQLException;
  }

  @Override
  public String name() {
    return "catalog";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    int few = run.choose(200, 2);
    run.stop();
    try (WeirInstance weir = run.newInstance(run.createDirectory("catalog")).start(Map.of());
        Connection connection =
            DriverManager.getConnection(
                "jdbc:" + weir.process().postgresUrl(), "admin", weir.process().token());
        Statement statement = connection.createStatement()) {
      createTables(statement, 0, few);
      List<Samples> small = time(run, statement, few, run.choose(300, 1));
      createTables(statement, few, few * FACTOR);
      List<Samples> large = time(run, statement, few * FACTOR, run.choose(10, 0));
      for (int i = 0; i < LOOKUPS.size(); i++) {
        run.report()
            .add(
                BenchResult.ratio(
                    "columns of 1 of %,d tables after DDL, through %s, median"
                        .formatted(few * FACTOR, LOOKUPS.get(i)),
                    Quantity.medianOf(large.get(i)),
                    "%,d tables".formatted(few),
                    Quantity.medianOf(small.get(i)),
                    GROWTH));
      }
    }
  }

  private static void createTables(Statement statement, int from, int to) throws SQLException {
    for (int i = from; i < to; i++) {
      statement.execute(
          "CREATE TABLE model_%d (id BIGINT PRIMARY KEY, name TEXT, day DATE, amount DECIMAL(12,2))"
              .formatted(i));
    }
  }

  private List<Samples> time(BenchRun run, Statement statement, int tables, int warmups)
      throws Exception {
    Lookup schema =
        table ->
            statement.executeQuery(
                "SELECT column_name, data_type FROM information_schema.columns WHERE table_name = '"
                    + table
                    + "' AND table_schema = 'default' ORDER BY ordinal_position");
    Lookup driver =
        table -> statement.getConnection().getMetaData().getColumns(null, "default", table, null);
    return InterleavedTimer.collect(
        warmups,
        run.choose(50, 2),
        List.of(
            () -> timeAfterChange(statement, tables, schema),
            () -> timeAfterChange(statement, tables, driver)));
  }

  private long timeAfterChange(Statement statement, int tables, Lookup lookup) throws Exception {
    String table = "model_" + ++changes % tables;
    statement.execute("COMMENT ON TABLE " + table + " IS 'change " + changes + "'");
    return InterleavedTimer.time(
        () -> {
          int columns = 0;
          try (ResultSet rows = lookup.columnsOf(table)) {
            while (rows.next()) {
              columns++;
            }
          }
          if (columns != COLUMNS) {
            throw new IllegalStateException(table + " was listed with " + columns + " columns");
          }
        });
  }
}
