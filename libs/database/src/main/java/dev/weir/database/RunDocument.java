package dev.weir.database;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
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
 * The cells of a run with their results, as one JSON text: an array of {@code {"name", "sql",
 * "reads", "values", "status", "rows"}}. {@code rows} is null where the query failed or there is no
 * more room. For one thread.
 */
public final class RunDocument {
  /** Of a cell; what the page shows when a reader runs it. */
  private static final int ROWS_MAX = 2_000;

  /** Of all cells together. */
  private static final int BYTES_MAX = 8 << 20;

  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final StringWriter text = new StringWriter();
  private final JsonGenerator json;
  private int room = BYTES_MAX;

  public RunDocument() {
    try {
      json = JSON.createGenerator(text);
      json.writeStartArray();
    } catch (IOException e) {
      throw new IllegalStateException("a text cannot be written to", e);
    }
  }

  /**
   * What was run.
   *
   * @param name of the cell
   * @param sql as the notebook has it
   * @param reads statements of the cells that it reads, by their names
   * @param values of the parameters that it uses, by their names
   */
  public record Ran(
      String name, String sql, Map<String, String> reads, Map<String, @Nullable String> values) {}

  /**
   * Adds a cell.
   *
   * @param query null when it did not succeed
   */
  public void add(Ran cell, QueryStatus status, @Nullable QueryHandle query) {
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
      String rows = query == null ? null : rows(query);
      if (rows == null) {
        json.writeNull();
      } else {
        json.writeRawValue(rows);
      }
      json.writeEndObject();
    } catch (IOException e) {
      throw new IllegalStateException("a text cannot be written to", e);
    }
  }

  private @Nullable String rows(QueryHandle query) {
    Bounded bytes = new Bounded(room);
    try {
      query.writeJsonRows(0, ROWS_MAX, bytes);
    } catch (IOException noRoom) {
      return null;
    }
    room -= bytes.kept.size();
    return bytes.kept.toString(StandardCharsets.UTF_8);
  }

  /** The whole text; nothing is added after it. */
  public String finish() {
    try {
      json.writeEndArray();
      json.close();
    } catch (IOException e) {
      throw new IllegalStateException("a text cannot be written to", e);
    }
    return text.toString();
  }

  private static final class Bounded extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final int max;

    private Bounded(int max) {
      this.max = max;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (kept.size() + length > max) {
        throw new IOException("no room for the rows");
      }
      kept.write(bytes, offset, length);
    }
  }
}
