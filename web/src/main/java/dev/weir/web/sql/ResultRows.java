package dev.weir.web.sql;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;

/** Reads the small results of statements that the web component runs for its own use. */
public final class ResultRows {
  private ResultRows() {}

  /** Returns the first rows of a successful query as an array of arrays. */
  public static JsonNode of(QueryHandle query, int rowsMax) {
    return query.readJsonRows(JsonMappers.STRICT, rowsMax);
  }
}
