package dev.weir.database.notebook;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the cells of a notebook run and their results as a JSON array of {@code {"name", "sql",
 * "reads", "values", "status", "rows"}}. {@code rows} is null if the query failed or the size limit
 * was reached. Not thread-safe.
 */
public final class RunDocument {
  /** Maximum total size of the rows of all cells. */
  private static final int BYTES_MAX = 8 << 20;

  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final StringWriter text = new StringWriter();
  private final JsonGenerator json;
  private int remainingBytes = BYTES_MAX;

  public RunDocument() {
    try {
      json = JSON.createGenerator(text);
      json.writeStartArray();
    } catch (IOException e) {
      throw new IllegalStateException("cannot serialize the notebook's cell results", e);
    }
  }

  /**
   * A cell as it was run.
   *
   * @param name name of the cell
   * @param sql the cell's SQL as stored in the notebook, or the definition of a chart
   * @param reads SQL of the cells that it references, by cell name
   * @param values values of the parameters that it uses, by name
   * @param rowsMax maximum number of rows to store, the same as the page shows for an interactive
   *     run
   */
  public record ExecutedCell(
      String name,
      String sql,
      Map<String, String> reads,
      Map<String, @Nullable String> values,
      int rowsMax) {}

  /**
   * Adds a cell and its result.
   *
   * @param query null if the query did not succeed
   */
  public void add(ExecutedCell cell, QueryStatus status, @Nullable QueryHandle query) {
    try {
      json.writeStartObject();
      json.writeStringField("name", cell.name());
      json.writeStringField("sql", cell.sql());
      json.writeFieldName("reads");
      JSON.writeValue(json, cell.reads());
      json.writeFieldName("values");
      JSON.writeValue(json, cell.values());
      json.writeFieldName("status");
      JSON.writeValue(json, status);
      json.writeFieldName("rows");
      String rows = query == null ? null : rows(query, cell.rowsMax());
      if (rows == null) {
        json.writeNull();
      } else {
        json.writeRawValue(rows);
      }
      json.writeEndObject();
    } catch (IOException e) {
      throw new IllegalStateException("cannot serialize the notebook's cell results", e);
    }
  }

  private @Nullable String rows(QueryHandle query, int rowsMax) {
    BoundedOutputStream bytes = new BoundedOutputStream(remainingBytes);
    try {
      query.writeJsonRows(0, rowsMax, bytes);
    } catch (IOException tooLarge) {
      return null;
    } catch (WeirException e) {
      if (e.code() != ErrorCode.RESULT_TOO_LARGE) {
        throw e;
      }
      return null;
    }
    remainingBytes -= bytes.buffer.size();
    return bytes.buffer.toString(StandardCharsets.UTF_8);
  }

  /** Returns the complete JSON. No cell can be added afterwards. */
  public String finish() {
    try {
      json.writeEndArray();
      json.close();
    } catch (IOException e) {
      throw new IllegalStateException("cannot serialize the notebook's cell results", e);
    }
    return text.toString();
  }

  private static final class BoundedOutputStream extends OutputStream {
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final int max;

    private BoundedOutputStream(int max) {
      this.max = max;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (buffer.size() + length > max) {
        throw new IOException("the rows exceed the size limit of a notebook's stored results");
      }
      buffer.write(bytes, offset, length);
    }
  }
}
