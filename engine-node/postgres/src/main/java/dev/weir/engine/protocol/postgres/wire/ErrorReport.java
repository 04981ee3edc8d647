package dev.weir.engine.protocol.postgres.wire;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.function.FunctionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The content of an ErrorResponse or a NoticeResponse.
 *
 * @param detail names Weir's error code, if the failure has one
 * @param position the 1-based index of a character of the client's query; 0 if there is none
 */
public record ErrorReport(
    SqlState state, String message, @Nullable String detail, @Nullable String hint, int position) {

  /** PostgreSQL's message for a prepared statement whose result columns have changed. */
  public static final String STALE_STATEMENT = "cached plan must not change result type";

  private static final Logger LOG = LoggerFactory.getLogger(ErrorReport.class);

  /** Returns the report of a failure. An unexpected one is logged, and its message is withheld. */
  public static ErrorReport of(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case PgException known -> new ErrorReport(known.state(), message, null, known.hint(), 0);
      // A sink wraps its failure, so that it passes through the gateway.
      case WeirException wrapper when wrapper.getCause() instanceof PgException cause -> of(cause);
      case WeirException known -> of(known, message);
      default -> {
        LOG.error("a PostgreSQL connection failed with an unexpected internal error", failure);
        yield of(
            new WeirException(
                failure instanceof OutOfMemoryError ? ErrorCode.OUT_OF_MEMORY : ErrorCode.INTERNAL,
                "internal error: " + failure.getClass().getSimpleName(),
                "See the gateway's log."));
      }
    };
  }

  /** Returns the report of a statement's failure. */
  public static ErrorReport of(Throwable failure, SqlDialect dialect) {
    ErrorReport report = of(failure);
    return dialect == SqlDialect.DUCKDB
            && failure instanceof WeirException known
            && FunctionException.hasPostgresState(String.valueOf(known.getMessage()))
        ? new ErrorReport(SqlState.of(known.code()), report.message, report.detail, report.hint, 0)
        : report;
  }

  private static ErrorReport of(WeirException failure, String message) {
    String detail = "Error code: " + failure.code();
    FunctionException raised =
        FunctionException.parse(message).filter(each -> each.code() == failure.code()).orElse(null);
    SqlState state = raised == null ? null : SqlState.find(raised.sqlState());
    return raised == null || state == null
        ? new ErrorReport(SqlState.of(failure.code()), message, detail, failure.hint(), 0)
        : new ErrorReport(state, String.valueOf(raised.getMessage()), detail, failure.hint(), 0);
  }

  public ErrorReport withPosition(int index) {
    return new ErrorReport(state, message, detail, hint, index);
  }

  /** Appends the report of an error that ends the statement. */
  public void writeError(MessageBuffer out) {
    write('E', "ERROR", out);
  }

  /** Appends the report of an error that ends the connection. */
  public void writeFatal(MessageBuffer out) {
    write('E', "FATAL", out);
  }

  public void writeWarning(MessageBuffer out) {
    write('N', "WARNING", out);
  }

  private void write(char type, String severity, MessageBuffer out) {
    int start = out.beginMessage(type);
    field('S', severity, out);
    field('V', severity, out);
    field('C', state.code(), out);
    field('M', message, out);
    field('D', detail, out);
    field('H', hint, out);
    field('P', position > 0 ? Integer.toString(position) : null, out);
    // Drivers prepare the statement again when the error names this routine of PostgreSQL.
    field('R', message.equals(STALE_STATEMENT) ? "RevalidateCachedQuery" : null, out);
    out.int8(0);
    out.endMessage(start);
  }

  private static void field(char code, @Nullable String value, MessageBuffer out) {
    if (value != null) {
      out.int8(code);
      out.string(value);
    }
  }
}
