package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.scan.PrintedValue;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.util.BucketUtil;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBFunctions;
import org.jspecify.annotations.Nullable;

/**
 * Translates Iceberg partition transforms to DuckDB expressions. Two rows get equal values from the
 * expressions if and only if they belong to the same partition.
 */
public final class PartitionSql {
  private static final Pattern TRANSFORM = Pattern.compile("([a-z]+)(?:\\[(\\d+)])?");

  /** The name prefix of the functions that implement Iceberg's bucket hash, which DuckDB lacks. */
  private static final String HASH = "weir_hash_";

  private static final String HASH_NUMBER = HASH + "number";
  private static final String HASH_TEXT = HASH + "text";

  private PartitionSql() {}

  /**
   * Registers the hash functions that the partition expressions in {@code terms} call. Idempotent.
   */
  public static synchronized void registerFunctions(DuckDBConnection connection, List<String> terms)
      throws SQLException {
    if (terms.stream().noneMatch(term -> term.startsWith(HASH)) || isRegistered(connection)) {
      return;
    }
    var unused =
        DuckDBFunctions.scalarFunction()
            .withName(HASH_NUMBER)
            .withParameter(Long.class)
            .withReturnType(Long.class)
            .withLongFunction((long value) -> BucketUtil.hash(value) & Integer.MAX_VALUE)
            .register(connection);
    unused =
        DuckDBFunctions.scalarFunction()
            .withName(HASH_TEXT)
            .withParameter(String.class)
            .withReturnType(Long.class)
            .withFunction((String value) -> hash(value))
            .register(connection);
    // The driver retains every function ever registered, even for closed databases, which would
    // leak memory.
    DuckDBDriver.clearFunctionsRegistry();
  }

  /** The functions belong to the DuckDB instance, where other writes may be calling them. */
  private static boolean isRegistered(DuckDBConnection connection) {
    try (Statement statement = connection.createStatement()) {
      return statement.execute("SELECT " + HASH_TEXT + "('')");
    } catch (SQLException unknownFunction) {
      return false;
    }
  }

  private static @Nullable Long hash(@Nullable String value) {
    return value == null ? null : (long) (BucketUtil.hash(value) & Integer.MAX_VALUE);
  }

  /**
   * Returns one expression per partition field.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for an unknown transform
   */
  public static List<String> terms(TableLayout layout) {
    return layout.partitioning().fields().stream().map(field -> term(layout, field)).toList();
  }

  private static String term(TableLayout layout, PartitionField field) {
    String column = column(layout, field);
    Type type = layout.schema().findType(field.sourceId());
    Matcher transform = TRANSFORM.matcher(field.transform().toString());
    String name = transform.matches() ? transform.group(1) : "";
    String width = name.isEmpty() || transform.group(2) == null ? "0" : transform.group(2);
    return switch (name) {
      case "identity" -> column;
      case "void" -> "NULL";
      case "year", "month", "day", "hour" -> "date_trunc('" + name + "', " + column + ")";
      case "truncate" -> truncated(type, column, width);
      case "bucket" -> hash(type, column) + " % " + width;
      default ->
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "the table is partitioned by " + field.transform() + ", which Weir does not support",
              "Write to the table with the engine that created it, or copy it: CREATE "
                  + "TABLE … AS SELECT.");
    };
  }

  private static String truncated(Type type, String column, String width) {
    return switch (type.typeId()) {
      case STRING -> "left(" + column + ", " + width + ")";
      case BINARY -> "left(hex(" + column + "), 2 * " + width + ")";
      case DECIMAL -> floorDiv(unscaled(column), width);
      default -> floorDiv(column, width);
    };
  }

  /** Returns an expression for floor division, which rounds down for negative numbers too. */
  private static String floorDiv(String number, String width) {
    return "(" + number + " // " + width + " - (" + number + " % " + width + " < 0)::INTEGER)";
  }

  /** Returns an expression for a decimal's unscaled value. */
  private static String unscaled(String column) {
    return "replace(" + column + "::VARCHAR, '.', '')::HUGEINT";
  }

  private static String hash(Type type, String column) {
    return switch (type.typeId()) {
      case INTEGER, LONG -> HASH_NUMBER + "(" + column + "::BIGINT)";
      case DATE -> HASH_NUMBER + "(" + column + " - DATE '1970-01-01')";
      case TIME, TIMESTAMP -> HASH_NUMBER + "(epoch_us(" + column + "))";
      case STRING -> HASH_TEXT + "(" + column + ")";
      default ->
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "the table is partitioned by a hash of " + type + " values, which Weir cannot write",
              "Write to the table with the engine that created it.");
    };
  }

  /**
   * Returns an expression for the partition field's source value, in the format that {@link
   * dev.weir.engine.execution.scan.PrintedValue} parses.
   */
  public static String printed(TableLayout layout, PartitionField field) {
    return PrintedValue.sql(layout.schema().findType(field.sourceId()), column(layout, field));
  }

  /** Returns the quoted path of the source column, which may be a nested field. */
  private static String column(TableLayout layout, PartitionField field) {
    String name = layout.schema().findColumnName(field.sourceId());
    return layout.schema().asStruct().field(field.sourceId()) != null
        ? SqlText.name(name)
        : Stream.of(name.split("\\.")).map(SqlText::name).collect(Collectors.joining("."));
  }
}
