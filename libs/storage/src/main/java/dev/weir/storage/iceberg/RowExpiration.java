package dev.weir.storage.iceberg;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/**
 * A table's row retention, as stored in its properties: rows expire when the value of a date or
 * timestamp column is older than a number of days. Rows with NULL never expire. Immutable.
 */
public record RowExpiration(Types.NestedField column, int days) {
  /** The table property that names the column. */
  public static final String COLUMN = "weir.row-retention.column";

  /** The table property for the age in days; 0 or absent if rows do not expire. */
  public static final String DAYS = "weir.row-retention.days";

  private static final int DAYS_MAX = 36_500;

  /**
   * Returns the row retention of a table, if it has one.
   *
   * @throws WeirException BAD_REQUEST if the properties are invalid or do not fit the schema
   */
  public static Optional<RowExpiration> of(Schema schema, Map<String, String> properties) {
    String days = properties.get(DAYS);
    String name = properties.get(COLUMN);
    if ("0".equals(days) || (days == null && name == null)) {
      return Optional.empty();
    }
    if (days == null || name == null) {
      throw invalid("needs both row_retention_column and row_retention_days");
    }
    if (!days.matches("[1-9][0-9]{0,8}") || Integer.parseInt(days) > DAYS_MAX) {
      throw invalid("cannot be " + days + " days: the range is 1 to " + DAYS_MAX);
    }
    Types.NestedField column = schema.asStruct().caseInsensitiveField(name);
    if (column == null) {
      throw invalid("refers to the column " + name + ", which the table does not have");
    }
    Type.TypeID type = column.type().typeId();
    if (type != Type.TypeID.DATE && type != Type.TypeID.TIMESTAMP) {
      throw invalid("refers to the column " + name + ", which is not a date or timestamp");
    }
    return Optional.of(new RowExpiration(column, Integer.parseInt(days)));
  }

  private static WeirException invalid(String problem) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "the row retention " + problem,
        "Set row_retention_column to a DATE, TIMESTAMP or TIMESTAMPTZ column and"
            + " row_retention_days to the age. row_retention_days = 0 turns row retention off.");
  }

  /**
   * Returns the oldest value that has not expired, in ISO 8601. A date expires when its whole day
   * has; values without a time zone are taken to be in UTC.
   */
  public String cutoff(Instant now) {
    OffsetDateTime cutoff =
        now.truncatedTo(ChronoUnit.SECONDS).atOffset(ZoneOffset.UTC).minusDays(days);
    if (column.type() instanceof Types.TimestampType timestamp) {
      return cutoff.format(
          timestamp.shouldAdjustToUTC()
              ? DateTimeFormatter.ISO_OFFSET_DATE_TIME
              : DateTimeFormatter.ISO_LOCAL_DATE_TIME);
    }
    return cutoff.toLocalDate().toString();
  }

  /** Returns whether the statistics of any data file allow for an expired row. */
  public boolean mayHaveExpiredRows(Table table, Instant now) {
    Expression expired = Expressions.lessThan(column.name(), cutoff(now));
    try (CloseableIterable<FileScanTask> files = table.newScan().filter(expired).planFiles()) {
      return files.iterator().hasNext();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
