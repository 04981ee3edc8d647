package dev.weir.engine.federation;

import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.UUID;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;
import org.postgresql.copy.CopyOut;

/**
 * Reads rows from PostgreSQL's binary COPY format. COPY is used because a cursor, which the driver
 * needs to stream a large result, disables parallel query.
 *
 * @see <a href="https://www.postgresql.org/docs/current/sql-copy.html">COPY binary format</a>
 */
final class PostgresCopy implements ExternalRows {
  /** Size of the signature and flags, which precede the header extension length. */
  private static final int HEADER_BYTES = 15;

  private static final LocalDate EPOCH = LocalDate.of(2000, 1, 1);
  private static final long EPOCH_SECOND = EPOCH.toEpochDay() * 86_400;
  private static final int MICROS = 1_000_000;
  private static final int DIGITS = 4;
  private static final int NEGATIVE = 0x4000;

  private final CopyOut copy;
  private boolean headerRead;
  private ByteBuffer row = ByteBuffer.allocate(0);
  private int[] starts = {};

  PostgresCopy(CopyOut copy) {
    this.copy = copy;
  }

  /** Returns the COPY statement for a query, with its parameters inlined as literals. */
  static String statement(ExternalQuery query) {
    Iterator<Object> parameters = query.parameters().iterator();
    String sql =
        EditedText.replaceTokens(
            query.sql(),
            token -> token.kind() == Token.Kind.PARAMETER ? literal(parameters.next()) : null);
    return "COPY (" + sql + ") TO STDOUT (FORMAT binary)";
  }

  private static String literal(Object value) {
    return switch (value) {
      case String text -> SqlText.postgresString(text);
      case BigDecimal decimal -> "(" + decimal.toPlainString() + ")";
      case Integer integer -> "(" + integer + ")";
      case Long integer -> "(" + integer + ")";
      case Boolean flag -> flag.toString();
      case Float real -> "'" + real + "'::float4";
      case Double real -> "'" + real + "'::float8";
      case UUID id -> "'" + id + "'::uuid";
      case LocalTime time -> "'" + time + "'::time";
      case LocalDate date -> "make_date(" + date(date) + ")";
      case LocalDateTime time -> "make_timestamp(" + time(time) + ")";
      case OffsetDateTime time ->
          "make_timestamptz("
              + time(time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime())
              + ", 'UTC')";
      default -> throw new IllegalArgumentException(value.getClass().getName());
    };
  }

  /**
   * Formats a date as a SQL expression. PostgreSQL has no year 0, so the year before 1 is written
   * as -1.
   */
  private static String date(LocalDate date) {
    int year = date.getYear() > 0 ? date.getYear() : date.getYear() - 1;
    return year + ", " + date.getMonthValue() + ", " + date.getDayOfMonth();
  }

  private static String time(LocalDateTime time) {
    BigDecimal seconds =
        BigDecimal.valueOf(time.getSecond()).add(BigDecimal.valueOf(time.getNano(), 9));
    return date(time.toLocalDate())
        + ", "
        + time.getHour()
        + ", "
        + time.getMinute()
        + ", "
        + seconds.toPlainString();
  }

  @Override
  public boolean next() throws SQLException {
    byte[] message = copy.readFromCopy();
    if (message == null) {
      return false;
    }
    row = ByteBuffer.wrap(message);
    if (!headerRead) {
      headerRead = true;
      int extension = row.position(HEADER_BYTES).getInt();
      row.position(row.position() + extension);
    }
    int columns = row.getShort();
    if (columns < 0) {
      return next(); // end of data; read again so that the driver checks the status of the COPY
    }
    starts = starts.length == columns ? starts : new int[columns];
    for (int i = 0; i < columns; i++) {
      starts[i] = row.position();
      int length = row.getInt();
      row.position(row.position() + Math.max(0, length));
    }
    return true;
  }

  @Override
  public @Nullable Object value(int index, Type type) throws SQLException {
    row.position(starts[index - 1]);
    int length = row.getInt();
    return length < 0 ? null : value(type, length);
  }

  /**
   * Decodes a value. The query casts each column to its type, which determines the binary format.
   */
  private Object value(Type type, int length) throws SQLException {
    return switch (type.typeId()) {
      case BOOLEAN -> row.get() != 0;
      case INTEGER -> row.getInt();
      case LONG -> row.getLong();
      case FLOAT -> row.getFloat();
      case DOUBLE -> row.getDouble();
      case DECIMAL -> decimal();
      case DATE -> day(row.getInt());
      case TIME -> {
        long nanos = row.getLong() * 1_000; // PostgreSQL allows 24:00
        yield LocalTime.ofNanoOfDay(Math.min(nanos, LocalTime.MAX.toNanoOfDay()));
      }
      case TIMESTAMP -> {
        LocalDateTime time = time(row.getLong());
        yield DatabaseDialect.isInstant(type) ? time.atOffset(ZoneOffset.UTC) : time;
      }
      case UUID -> new UUID(row.getLong(), row.getLong());
      case BINARY -> bytes(length);
      default -> new String(bytes(length), StandardCharsets.UTF_8);
    };
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    row.get(bytes);
    return bytes;
  }

  private static LocalDate day(int days) {
    return switch (days) {
      case Integer.MAX_VALUE -> LocalDate.MAX;
      case Integer.MIN_VALUE -> LocalDate.MIN;
      default -> EPOCH.plusDays(days);
    };
  }

  private static LocalDateTime time(long micros) {
    if (micros == Long.MAX_VALUE || micros == Long.MIN_VALUE) {
      return micros > 0 ? LocalDateTime.MAX : LocalDateTime.MIN;
    }
    return LocalDateTime.ofEpochSecond(
        EPOCH_SECOND + Math.floorDiv(micros, MICROS),
        (int) Math.floorMod(micros, (long) MICROS) * 1_000,
        ZoneOffset.UTC);
  }

  /**
   * Decodes a NUMERIC: base-10,000 digits, the first of which is multiplied by 10,000 to the power
   * of the weight.
   */
  private BigDecimal decimal() throws SQLException {
    int groups = row.getShort();
    int weight = row.getShort();
    int sign = row.getShort();
    row.getShort(); // display scale
    if (sign != 0 && sign != NEGATIVE) {
      throw new SQLException("NaN is not a valid DECIMAL", "22003");
    }
    BigInteger digits = BigInteger.ZERO;
    for (int i = 0; i < groups; i++) {
      digits = digits.multiply(BigInteger.valueOf(10_000)).add(BigInteger.valueOf(row.getShort()));
    }
    BigDecimal value = new BigDecimal(digits, DIGITS * (groups - 1 - weight));
    return sign == 0 ? value : value.negate();
  }
}
