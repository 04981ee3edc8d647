package dev.weir.web.rows;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.weir.access.GuestColumns;
import dev.weir.access.GuestDisclosure;
import dev.weir.content.dashboard.ChartRemarks;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.web.api.dashboard.Freshness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a {@link dev.weir.web.api.dashboard.RowsResponse}. The gateway's JSON rows are copied
 * without parsing, so serving a cached chart costs little more than the copy. Pure functions.
 */
public final class RowsEncoder {
  /** Maximum response size. Larger results must be paged or fetched as Arrow. */
  public static final int RESPONSE_BYTES_MAX = 64 * 1024 * 1024;

  private static final ObjectMapper MAPPER = JsonMappers.STRICT;
  private static final ObjectWriter COLUMNS = MAPPER.writerFor(ResultColumn[].class);
  private static final ObjectWriter STATS = MAPPER.writerFor(QueryStats.class);
  private static final ObjectWriter FRESHNESS = MAPPER.writerFor(Freshness.class);

  private RowsEncoder() {}

  /** Encodes rows whose total was not counted. */
  public static EncodedRows encode(QueryHandle handle, int rowsMax) {
    return encode(handle, rowsMax, null, ChartRemarks.NONE, null, GuestColumns.UNCHANGED);
  }

  /**
   * Encodes a query result.
   *
   * @param handle a successful query
   * @param rowsMax the query's row limit
   * @param totalRows total row count of a truncated result; null if complete or not counted
   * @param remarks what the chart shows beside its rows
   * @param viewer the recipient of the response; null on an endpoint that guests cannot call
   * @throws WeirException RESULT_TOO_LARGE, or QUERY_NOT_FOUND if the result has expired
   */
  public static EncodedRows encode(
      QueryHandle handle,
      int rowsMax,
      @Nullable Long totalRows,
      ChartRemarks remarks,
      @Nullable Caller viewer,
      GuestColumns names) {
    QueryStatus status = handle.status();
    QueryStats stats = status.stats();
    LimitedBytes out = new LimitedBytes(RESPONSE_BYTES_MAX);
    try (JsonGenerator json = MAPPER.createGenerator(out)) {
      json.writeStartObject();
      json.writeFieldName("columns");
      COLUMNS.writeValue(json, names.apply(status.columns()).toArray(ResultColumn[]::new));
      json.writeFieldName("rows");
      // An empty raw value stands for the rows, which bypass the generator.
      json.writeRawValue("");
      json.flush();
      handle.writeJsonRows(0, rowsMax, out);
      json.writeBooleanField("truncated", stats.truncated());
      json.writeFieldName("totalRows");
      json.writeRawValue(String.valueOf(totalRows));
      json.writeFieldName("stats");
      STATS.writeValue(json, viewer == null ? stats : GuestDisclosure.stats(viewer, status));
      json.writeStringField("queryId", handle.id());
      json.writeFieldName("freshness");
      FRESHNESS.writeValue(json, freshness(status));
      writeUnlessEmpty(json, "ignoredFilters", remarks.ignored().filters());
      writeUnlessEmpty(json, "ignoredCrossFilters", remarks.ignored().crossFilters());
      writeUnlessEmpty(json, "notices", remarks.notices());
      writeUnlessEmpty(json, "comparedRanges", remarks.comparedRanges());
      writeUnlessEmpty(json, "ambiguousTables", remarks.ambiguousTables());
      writeUnlessEmpty(json, "joinFilters", remarks.joinFilters());
      json.writeEndObject();
    } catch (LimitedBytes.Overflow e) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "The response is larger than " + RESPONSE_BYTES_MAX / (1024 * 1024) + " MB.",
          "Aggregate in the query or lower the chart's limit.",
          e);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("failed to serialize the query status", e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new EncodedRows(out.toByteArray(), stats.cacheHit());
  }

  private static void writeUnlessEmpty(JsonGenerator json, String field, List<?> values)
      throws IOException {
    if (!values.isEmpty()) {
      json.writeObjectField(field, values);
    }
  }

  private static Freshness freshness(QueryStatus status) {
    QueryStats stats = status.stats();
    List<PinnedTable> tables = stats.tables();
    Long newest =
        tables.stream()
            .map(PinnedTable::committedEpochMillis)
            .filter(Objects::nonNull)
            .max(Long::compare)
            .orElse(null);
    boolean hidden = status.access() != null && status.access().hasPolicySources();
    return new Freshness(newest, stats.cacheHit(), hidden ? true : null);
  }

  /** An in-memory output stream with a size limit. */
  private static final class LimitedBytes extends java.io.OutputStream {
    private static final int INITIAL_CAPACITY = 2 * 1024;
    private final int limit;
    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int length;

    LimitedBytes(int limit) {
      this.limit = limit;
    }

    static final class Overflow extends IOException {
      private static final long serialVersionUID = 1L;
    }

    @Override
    public void write(int one) throws IOException {
      reserve(1);
      bytes[length++] = (byte) one;
    }

    @Override
    public void write(byte[] from, int offset, int count) throws IOException {
      reserve(count);
      System.arraycopy(from, offset, bytes, length, count);
      length += count;
    }

    byte[] toByteArray() {
      return Arrays.copyOf(bytes, length);
    }

    private void reserve(int count) throws IOException {
      if (count > limit - length) {
        throw new Overflow();
      }
      if (length + count > bytes.length) {
        bytes =
            Arrays.copyOf(
                bytes,
                Math.min(limit, Math.max(length + count + INITIAL_CAPACITY, bytes.length * 2)));
      }
    }
  }
}
