package dev.weir.report.rows;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Converts the result of a successful query to {@link ChartRows}. Thread-safe. */
public final class ResultRows {
  private static final int JSON_BYTES_MAX = 64 << 20;

  private ResultRows() {}

  /** Reads rows up to the request's limit, for rendering as PDF, PNG or HTML. */
  static ChartRows forRendering(QueryGateway gateway, QueryRequest request, QueryHandle result) {
    QueryStatus status = result.status();
    boolean truncated = status.stats().truncated();
    return new ChartRows(
        status.columns(),
        json(result, Integer.MAX_VALUE),
        truncated,
        truncated ? RowCounter.count(gateway, request) : null,
        null,
        null);
  }

  /**
   * Prepares the result for a CSV or Excel file.
   *
   * @param jsonRowsMax number of rows to also read as JSON, for a webhook message
   * @throws WeirException RESULT_TOO_LARGE if the server truncated the result at a limit other than
   *     the requested one
   */
  public static ChartRows forFile(
      QueryGateway gateway, QueryRequest request, QueryHandle result, int jsonRowsMax) {
    QueryStatus status = result.status();
    QueryStats stats = status.stats();
    if (stats.truncated() && stats.rowsReturned() != request.rowsMax()) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          String.format(
              Locale.ROOT,
              "The result exceeds the server's limit of %,d rows, so the file would be incomplete.",
              stats.rowsReturned()),
          "Filter or aggregate the rows.");
    }
    boolean more = stats.truncated() || stats.rowsReturned() > jsonRowsMax;
    Long total =
        stats.truncated() ? RowCounter.count(gateway, request) : Long.valueOf(stats.rowsReturned());
    String rows = jsonRowsMax == 0 ? "[]" : json(result, jsonRowsMax);
    return new ChartRows(status.columns(), rows, more, more ? total : null, null, result);
  }

  private static String json(QueryHandle result, int rowsMax) {
    BoundedOutputStream out = new BoundedOutputStream();
    try {
      result.writeJsonRows(0, rowsMax, out);
    } catch (IOException e) {
      if (out.full) {
        throw new WeirException(
            ErrorCode.RESULT_TOO_LARGE,
            "The report's rows exceed the limit of " + (JSON_BYTES_MAX >> 20) + " MB.",
            "Aggregate in the query, or select fewer columns.",
            e);
      }
      throw new UncheckedIOException(e);
    }
    return out.buffer.toString(StandardCharsets.UTF_8);
  }

  private static final class BoundedOutputStream extends OutputStream {
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private boolean full;

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (length > JSON_BYTES_MAX - buffer.size()) {
        full = true;
        throw new IOException("output size limit exceeded");
      }
      buffer.write(bytes, offset, length);
    }
  }
}
