package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.Conversion;
import dev.weir.engine.federation.ExternalColumn;
import dev.weir.engine.federation.ExternalRows;
import dev.weir.sql.SqlText;
import dev.weir.types.InvalidValueException;
import dev.weir.types.SqlTypeNames;
import dev.weir.types.TemporalValues;
import dev.weir.types.TemporalValues.Infinity;
import dev.weir.types.ValueConverter;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBAppender;
import org.jspecify.annotations.Nullable;

/** Copies one column of an external table into DuckDB. Used for one fetch by one thread. */
final class FetchedColumn {
  private static final Pattern NUMBER = Pattern.compile("[\\d.]+");

  private final String table;
  private final String name;
  private final ExternalColumn source;
  private final Conversion conversion;
  private final BitSet dimensions = new BitSet();
  private boolean lossy;

  /**
   * Creates the copier.
   *
   * @param name the column's name in the catalog
   */
  FetchedColumn(String table, String name, ExternalColumn source, Conversion conversion) {
    this.table = table;
    this.name = name;
    this.source = source;
    this.conversion = conversion;
  }

  /** Returns the column's definition in the table of fetched rows. Lists are stored as JSON. */
  String definition() {
    return SqlText.name(name)
        + " "
        + (source.type().isListType() ? "VARCHAR" : SqlTypeNames.of(source.type()));
  }

  /**
   * Returns the SELECT expression that reads this column from the fetched rows. Call it only after
   * all rows are fetched. If the column's arrays differ in their number of dimensions, they have no
   * common list type and remain JSON text.
   */
  String selectItem() {
    String column = SqlText.name(name);
    if (!source.type().isListType() || dimensions.cardinality() > 1) {
      return column;
    }
    String type =
        dimensions.isEmpty()
            ? SqlTypeNames.of(source.type())
            : SqlTypeNames.of(source.elementType()) + "[]".repeat(dimensions.nextSetBit(0));
    return "CAST(CAST(" + column + " AS JSON) AS " + type + ") AS " + column;
  }

  /** Reads the column's value from the current row. */
  @Nullable Object read(ExternalRows rows, int index) throws SQLException {
    if (conversion == Conversion.NONE) {
      return rows.value(index, source.type());
    }
    if (conversion == Conversion.UNSUPPORTED) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the column "
              + name
              + " of "
              + table
              + " has a type that Weir cannot read exactly: "
              + source.source(),
          "Select the other columns, or cast this one in a view in the external database.");
    }
    if (!(rows.value(index, Types.StringType.get()) instanceof String text)) {
      return null;
    }
    return switch (conversion) {
      case INVALID_DATE_TO_NULL -> parseDate(text);
      default -> countDimensions(text);
    };
  }

  private @Nullable Object parseDate(String text) {
    if (text.isEmpty()) {
      lossy = true;
      return null;
    }
    if (!(source.type() instanceof Types.TimestampType timestamp)) {
      return LocalDate.parse(text);
    }
    return timestamp.shouldAdjustToUTC()
        ? Instant.EPOCH
            .plusNanos(new BigDecimal(text).movePointRight(9).longValueExact())
            .atOffset(ZoneOffset.UTC)
        : LocalDateTime.parse(text.replace(' ', 'T'));
  }

  private String countDimensions(String json) {
    if (!json.equals("[]")) {
      int depth = 0;
      while (json.charAt(depth) == '[') {
        depth++;
      }
      dimensions.set(depth);
    }
    if (source.elementType() instanceof Types.DecimalType decimal) {
      // DuckDB's cast would round the elements.
      NUMBER.matcher(json).results().forEach(number -> convert(number.group(), decimal));
    }
    return json;
  }

  /** Returns a warning if any value read so far could not be converted exactly. */
  Optional<String> warning() {
    String column = "The column " + name + " of " + table;
    if (dimensions.cardinality() > 1) {
      return Optional.of(
          column + " has arrays with different numbers of dimensions, and is read as JSON text.");
    }
    if (!lossy) {
      return Optional.empty();
    }
    return Optional.of(column + " has invalid dates, such as 0000-00-00, which are read as NULL.");
  }

  /**
   * Appends a value that {@link #read} returned.
   *
   * @throws WeirException VALUE_ERROR if the type cannot hold the value
   */
  DuckDBAppender append(DuckDBAppender appender, @Nullable Object value) throws SQLException {
    return switch (value) {
      case null -> appender.appendNull();
      case Boolean flag -> appender.append(flag.booleanValue());
      case Integer whole -> appender.append(whole.intValue());
      case Long whole -> appender.append(whole.longValue());
      case Float real -> appender.append(real.floatValue());
      case Double real -> appender.append(real.doubleValue());
      case BigDecimal decimal -> appender.append((BigDecimal) convert(decimal, source.type()));
      case String text -> appender.append(text);
      case UUID id -> appender.append(id);
      case LocalDate date -> appender.appendEpochDays(epochDays(date));
      case LocalTime time ->
          appender.appendDayMicros(
              time.equals(LocalTime.MAX)
                  ? TemporalValues.MICROS_PER_DAY
                  : time.toNanoOfDay() / 1_000);
      case LocalDateTime time -> appender.appendEpochMicros(epochMicros(time, ZoneOffset.UTC));
      case OffsetDateTime time ->
          appender.appendEpochMicros(epochMicros(time.toLocalDateTime(), time.getOffset()));
      case byte[] bytes -> appender.append(bytes);
      default -> throw new IllegalArgumentException(value.getClass().getName());
    };
  }

  private Object convert(Object value, Type type) {
    try {
      return Objects.requireNonNull(ValueConverter.convert(value, type));
    } catch (InvalidValueException invalid) {
      throw outOfRange();
    }
  }

  private int epochDays(LocalDate date) {
    boolean infinite = date.equals(LocalDate.MAX) || date.equals(LocalDate.MIN);
    return (int) convert(infinite ? Infinity.of(date.getYear()) : date, Types.DateType.get());
  }

  private long epochMicros(LocalDateTime time, ZoneOffset offset) {
    boolean infinite = time.equals(LocalDateTime.MAX) || time.equals(LocalDateTime.MIN);
    Object value =
        infinite
            ? Infinity.of(time.getYear())
            : time.truncatedTo(ChronoUnit.MICROS).atOffset(offset);
    return (long) convert(value, Types.TimestampType.withZone());
  }

  /**
   * Creates the error for a value that does not fit the column's type. The message omits the value,
   * because the column may be masked for the caller.
   */
  private WeirException outOfRange() {
    return new WeirException(
        ErrorCode.VALUE_ERROR,
        "the column "
            + name
            + " of "
            + table
            + " has a value that does not fit "
            + SqlTypeNames.of(source.type()),
        "Exclude the row with a filter, or cast the column to another type, such as text, in a view"
            + " in the external database or in a native query.");
  }
}
