package dev.weir.engine.write.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import dev.weir.types.TargetColumn;
import dev.weir.types.TemporalValues;
import dev.weir.types.ValueLoss;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the values of a file or Arrow stream fit their columns without loss.
 *
 * @param relation SQL for a FROM clause
 * @param position a SQL expression for a row's position, such as {@code line 4}
 * @param rawValues SQL expressions for the unconverted values, by table column
 * @param values the same for the converted values
 * @param table see {@link TargetColumn#table}
 */
record LossCheck(
    DuckDBConnection connection,
    String relation,
    String position,
    Map<String, String> rawValues,
    Map<String, String> values,
    @Nullable String table) {

  private record Probe(Types.NestedField column, String expression) {}

  /**
   * Runs the check, reading only the columns whose types allow a loss.
   *
   * @throws WeirException VALUE_ERROR
   */
  void run(TableLayout layout, QueryContext context) throws SQLException, InterruptedException {
    CancellableSqlRunner run = new CancellableSqlRunner(context, (rows, bytes, percent) -> {});
    List<Probe> probes = probes(run, layout);
    layout.schema().columns().stream()
        .filter(column -> values.containsKey(column.name()))
        .forEach(column -> findSecondsProbe(column, layout).ifPresent(probes::add));
    if (probes.isEmpty()) {
      return;
    }
    String counts =
        probes.stream()
            .map(probe -> "count(" + probe.expression() + ")")
            .collect(Collectors.joining(", "));
    long[] found =
        run.query(
            connection,
            "SELECT " + counts + " FROM " + relation,
            rows -> {
              rows.next();
              long[] totals = new long[probes.size()];
              for (int i = 0; i < totals.length; i++) {
                totals[i] = rows.getLong(i + 1);
              }
              return totals;
            });
    for (int i = 0; i < found.length; i++) {
      if (found[i] > 0) {
        throw refusal(run, probes.get(i), layout);
      }
    }
  }

  private List<Probe> probes(CancellableSqlRunner run, TableLayout layout)
      throws SQLException, InterruptedException {
    List<Probe> probes = new ArrayList<>();
    if (rawValues.isEmpty()) {
      return probes;
    }
    List<Types.NestedField> columns =
        layout.schema().columns().stream()
            .filter(field -> rawValues.containsKey(field.name()))
            .toList();
    String selected =
        columns.stream()
            .map(field -> rawValues.get(field.name()))
            .collect(Collectors.joining(", "));
    List<Map.Entry<String, String>> types =
        MappedSource.describe(run, connection, "SELECT " + selected + " FROM " + relation);
    for (ValueLoss loss : ValueLoss.values()) {
      for (int i = 0; i < columns.size(); i++) {
        Types.NestedField column = columns.get(i);
        String expression =
            loss.find(
                "(" + rawValues.get(column.name()) + ")",
                IcebergTypeMapping.parse(types.get(i).getValue()),
                column.type());
        if (expression != null) {
          probes.add(new Probe(column, expression));
        }
      }
    }

    return probes;
  }

  /** Finds the values that a column such as {@code timestamp(0)} rounds. */
  private Optional<Probe> findSecondsProbe(Types.NestedField column, TableLayout layout) {
    LogicalType type = layout.types().find(column);
    if (type == null || type.sized() == null || !type.sized().roundsSeconds()) {
      return Optional.empty();
    }
    String value = "TRY_CAST(" + values.get(column.name()) + " AS " + type.engineName() + ")";
    return Optional.of(
        new Probe(column, "CAST(nullif(" + value + ", " + type.encode(value) + ") AS VARCHAR)"));
  }

  private WeirException refusal(CancellableSqlRunner run, Probe probe, TableLayout layout)
      throws SQLException, InterruptedException {
    Types.NestedField column = probe.column();
    LogicalType logical = layout.types().find(column);
    String type = logical == null ? SqlTypeNames.of(column.type()) : logical.name();
    return run.query(
        connection,
        "SELECT p, left(v, 1000) FROM (SELECT %s AS p, %s AS v FROM %s) WHERE v IS NOT NULL LIMIT 1"
            .formatted(position, probe.expression(), relation),
        rows -> {
          rows.next();
          String value = rows.getString(2);
          return new WeirException(
              ErrorCode.VALUE_ERROR,
              "%s, column %s: '%s' cannot be stored in %s without loss"
                  .formatted(rows.getString(1), column.name(), CastFailures.shortened(value), type),
              "Nothing was loaded. " + advise(column, logical, value));
        });
  }

  private String advise(Types.NestedField column, @Nullable LogicalType logical, String value) {
    if (column.type().isNestedType()) {
      return "Round or convert the values before sending them, or load them into a new table and copy them with INSERT … SELECT.";
    }
    boolean roundsSeconds =
        logical != null && logical.sized() != null && logical.sized().roundsSeconds();
    String stored = SqlTypeNames.of(column.type());
    String exact =
        roundsSeconds && !TemporalValues.hasNanos(value)
            ? stored
            : TargetColumn.findExactType(stored, value, 0);
    return new TargetColumn(table, column.name()).advise(exact);
  }
}
