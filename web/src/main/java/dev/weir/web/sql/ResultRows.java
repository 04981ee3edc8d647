package dev.weir.web.sql;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads the small results of statements that the web component runs for its own use. */
public final class ResultRows {
  private ResultRows() {}

  /** Returns the first rows of a successful query as an array of arrays. */
  public static JsonNode of(QueryHandle query, int rowsMax) {
    try {
      ByteArrayOutputStream rows = new ByteArrayOutputStream();
      query.writeJsonRows(0, rowsMax, rows);
      return JsonMappers.STRICT.readTree(rows.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
