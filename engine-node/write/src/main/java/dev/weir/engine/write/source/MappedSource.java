package dev.weir.engine.write.source;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * A DuckDB relation mapped to the columns of a table. Values are cast to the column types, and
 * omitted columns get their defaults. If a cast fails, the offending row and column are located for
 * the error message.
 */
public class MappedSource implements WriteSource {
  private final DuckDBConnection connection;
  private final String relation;
  private final @Nullable String line;
  private final Map<String, Column> columns;
  private final boolean keyIsUnique;
  private final Function<SQLException, WeirException> failures;
  private final Runnable onClose;

  /**
   * A column of the relation.
   *
   * @param expression a SQL expression over the relation
   * @param engineType the type as reported by DuckDB's DESCRIBE
   * @param rawValue an expression for the value before any conversion; null if the reader has
   *     checked the conversion
   * @param loaded whether a {@link LossCheck} applies; false for values from SQL statements
   */
  public record Column(
      String expression, String engineType, @Nullable String rawValue, boolean loaded) {
    public Column(String expression, String engineType) {
      this(expression, engineType, null, false);
    }

    public Column(String expression, String engineType, @Nullable String rawValue) {
      this(expression, engineType, rawValue, true);
    }
  }

  /**
   * @param relation SQL for a FROM clause
   * @param line an expression for a row's line number in the file; null to count rows instead
   * @param columns the source columns, by exact table column name
   * @param failures translates a failure that no single value caused
   * @param onClose releases the source's resources
   */
  public MappedSource(
      DuckDBConnection connection,
      String relation,
      @Nullable String line,
      Map<String, Column> columns,
      boolean keyIsUnique,
      Function<SQLException, WeirException> failures,
      Runnable onClose) {
    this.connection = connection;
    this.relation = relation;
    this.line = line;
    this.columns = columns;
    this.keyIsUnique = keyIsUnique;
    this.failures = failures;
    this.onClose = onClose;
  }

  @Override
  public DuckDBConnection connection() {
    return connection;
  }

  @Override
  public String query(TableLayout layout) {
    String select =
        layout.schema().columns().stream()
            .map(
                field -> {
                  Column column = columns.get(field.name());
                  String value = column == null ? layout.defaultSql(field) : column.expression();
                  return layout.types().encode(field, value) + " AS " + SqlText.name(field.name());
                })
            .collect(Collectors.joining(", "));
    boolean numbers =
        omittedColumns(layout).stream()
            .map(layout::column)
            .anyMatch(layout.defaults()::usesSequence);
    // A streaming window makes one thread evaluate the defaults, in the order of the rows.
    return "SELECT "
        + select
        + " FROM "
        + relation
        + (numbers ? " QUALIFY count(*) OVER (ROWS UNBOUNDED PRECEDING) > 0" : "");
  }

  @Override
  public List<String> omittedColumns(TableLayout layout) {
    return layout.schema().columns().stream()
        .map(Types.NestedField::name)
        .filter(name -> !columns.containsKey(name))
        .toList();
  }

  @Override
  public void checkLoss(TableLayout layout, QueryContext context)
      throws SQLException, InterruptedException {
    Map<String, String> sent = new HashMap<>();
    Map<String, String> converted = new HashMap<>();
    columns.forEach(
        (name, column) -> {
          if (column.rawValue() != null) {
            sent.put(name, column.rawValue());
          }
          if (column.loaded()) {
            converted.put(name, column.expression());
          }
        });
    String place = (line == null ? "'row ' || " : "'line ' || ") + "(" + positionExpression() + ")";
    new LossCheck(connection, relation, place, sent, converted, existingTable())
        .run(layout, context);
  }

  /** Returns the SQL name of the table that a load fills; null if the load creates it. */
  protected @Nullable String existingTable() {
    return null;
  }

  @Override
  public boolean keyIsUnique() {
    return keyIsUnique;
  }

  @Override
  public WeirException explain(CancellableSqlRunner run, TableLayout layout, SQLException failure)
      throws InterruptedException {
    return switch (SqlFailures.kindOf(failure)) {
      case CONVERSION, BINDER, INPUT ->
          findBadColumn(run, layout, failure).orElseGet(() -> failures.apply(failure));
      default -> failures.apply(failure);
    };
  }

  /** Returns an expression that numbers the relation's rows from 1, for messages. */
  public String rowNumber() {
    return "row_number() OVER ()";
  }

  private Optional<WeirException> findBadColumn(
      CancellableSqlRunner run, TableLayout layout, SQLException failure)
      throws InterruptedException {
    for (Types.NestedField field : layout.schema().columns()) {
      Column column = columns.get(field.name());
      LogicalType logical = layout.types().find(field);
      if (column == null
          || (logical == null && column.engineType().equals(SqlTypeNames.of(field.type())))) {
        continue;
      }
      if (CastFailures.isUnsupported(failure, column.engineType(), field)) {
        return Optional.of(CastFailures.typeMismatch(field, logical, column.engineType(), failure));
      }
      try {
        Optional<WeirException> bad = findBadValue(run, field, column, logical, failure);
        if (bad.isPresent()) {
          return bad;
        }
      } catch (SQLException stillFails) {
        if (SqlFailures.kindOf(stillFails) == SqlFailures.Kind.BINDER) {
          return Optional.of(
              CastFailures.typeMismatch(field, logical, column.engineType(), failure));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<WeirException> findBadValue(
      CancellableSqlRunner run,
      Types.NestedField field,
      Column column,
      @Nullable LogicalType logical,
      SQLException failure)
      throws SQLException, InterruptedException {
    String bad =
        "SELECT row_number, left(CAST(v AS VARCHAR), 1000) FROM (SELECT "
            + positionExpression()
            + " AS row_number, "
            + column.expression()
            + " AS v FROM "
            + relation
            + ") WHERE v IS NOT NULL AND "
            + (logical == null
                ? "TRY_CAST(v AS " + SqlTypeNames.of(field.type())
                : "TRY(" + logical.encode("v"))
            + ") IS NULL LIMIT 1";
    return run.query(
        connection,
        bad,
        rows ->
            rows.next()
                ? Optional.of(
                    CastFailures.invalidValue(
                        (line == null ? "row " : "line ") + rows.getLong(1),
                        field,
                        logical,
                        rows.getString(2),
                        failure))
                : Optional.empty());
  }

  /** The positions, such as {@code line 4}, of the first rows that have the key. */
  public List<String> findRows(
      CancellableSqlRunner run, TableLayout layout, DuplicateKey key, int rowsMax)
      throws SQLException, InterruptedException {
    List<String> conditions = new ArrayList<>();
    for (int i = 0; i < key.columns().size(); i++) {
      Types.NestedField field = layout.column(key.columns().get(i));
      Column column = columns.get(field.name());
      conditions.add(
          "CAST(CAST(%s AS %s) AS VARCHAR) = %s"
              .formatted(
                  column == null ? layout.defaultSql(field) : column.expression(),
                  SqlTypeNames.of(field.type()),
                  SqlText.string(key.values().get(i))));
    }
    return run.query(
        connection,
        "SELECT p FROM (SELECT %s AS p, %s AS found FROM %s) WHERE found ORDER BY p LIMIT %d"
            .formatted(positionExpression(), String.join(" AND ", conditions), relation, rowsMax),
        rows -> {
          List<String> places = new ArrayList<>();
          while (rows.next()) {
            places.add((line == null ? "row " : "line ") + rows.getLong(1));
          }
          return places;
        });
  }

  private String positionExpression() {
    return line == null ? rowNumber() : line;
  }

  @Override
  public long firstNull(CancellableSqlRunner run, TableLayout layout, String column)
      throws InterruptedException {
    Column source = columns.get(column);
    if (source == null) {
      return 1;
    }
    try {
      return run.query(
          connection,
          "SELECT row_number FROM (SELECT "
              + rowNumber()
              + " AS row_number, "
              + source.expression()
              + " AS v FROM "
              + relation
              + ") WHERE v IS NULL LIMIT 1",
          rows -> rows.next() ? rows.getLong(1) : 0L);
    } catch (SQLException unknown) {
      return 0;
    }
  }

  /** Returns the names and types of a query's columns, in order. */
  public static List<Map.Entry<String, String>> describe(
      CancellableSqlRunner run, DuckDBConnection connection, String query)
      throws SQLException, InterruptedException {
    return run.query(
        connection,
        "DESCRIBE " + query,
        rows -> {
          List<Map.Entry<String, String>> columns = new ArrayList<>();
          while (rows.next()) {
            columns.add(Map.entry(rows.getString(1), rows.getString(2)));
          }
          return columns;
        });
  }

  @Override
  public void close() {
    onClose.run();
  }
}
