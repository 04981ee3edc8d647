package dev.weir.web.mcp;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The first rows of a result, within limits on their number and size. No row is cut.
 *
 * @param rows arrays in the format of {@link QueryHandle#writeJsonRows}
 * @param truncation tells the assistant why rows are missing and what to do; null if none are
 */
record LimitedRows(List<JsonNode> rows, @Nullable String truncation) {
  /** Maximum size of the rows as JSON. */
  static final int BYTES_MAX = 1 << 20;

  /** Reads the result of a successful query. */
  static LimitedRows read(QueryHandle query, int rowsMax) {
    Prefix json = new Prefix();
    try {
      query.writeJsonRows(0, rowsMax, json);
    } catch (IOException e) {
      if (!json.full) {
        throw new UncheckedIOException(e);
      }
    }
    List<JsonNode> rows = parse(json);
    QueryStats stats = query.status().stats();
    if (json.full) {
      return truncated(
          rows,
          "the rows exceed " + (BYTES_MAX >> 20) + " MiB",
          "Select fewer or shorter columns, or aggregate in the query.");
    }
    // The gateway does not apply the row limit to the result of a command, such as SHOW TABLES.
    if (stats.truncated() || stats.rowsReturned() > rows.size()) {
      return rows.size() == rowsMax
          ? truncated(rows, "of 'limit'", "Aggregate or filter in the query, or raise 'limit'.")
          : truncated(rows, "of the server's row limit", "Aggregate or filter in the query.");
    }
    return new LimitedRows(rows, null);
  }

  private static LimitedRows truncated(List<JsonNode> rows, String cause, String hint) {
    return new LimitedRows(
        rows,
        String.format(
            Locale.ROOT,
            "The result is incomplete: it stops after %,d rows because %s. %s",
            rows.size(),
            cause,
            hint));
  }

  private static List<JsonNode> parse(Prefix json) {
    List<JsonNode> rows = new ArrayList<>();
    try (JsonParser parser = JsonMappers.STRICT.createParser(json.bytes.toByteArray())) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.START_ARRAY) {
        rows.add(parser.readValueAsTree());
      }
    } catch (JsonProcessingException e) {
      // A full buffer ends in the middle of a row, which is dropped.
      if (!json.full) {
        throw new UncheckedIOException(e);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return rows;
  }

  /** Retains the first {@link #BYTES_MAX} bytes, and then fails to stop the writer. */
  private static final class Prefix extends OutputStream {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private boolean full;

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      int room = BYTES_MAX - bytes.size();
      bytes.write(from, offset, Math.min(length, room));
      if (length > room) {
        full = true;
        throw new IOException("the size limit is reached");
      }
    }
  }
}
