package dev.weir.content.query;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import org.jspecify.annotations.Nullable;

/** Reads small query results as JSON. */
public final class JsonRows {
  private JsonRows() {}

  /**
   * Runs a query and returns its rows, up to its row limit, as an array of arrays.
   *
   * @throws WeirException if the query fails
   */
  public static JsonNode read(QueryGateway gateway, QueryRequest request) {
    return gateway
        .runForJson(request)
        .readJsonRows(JsonMappers.EXACT_DECIMALS, Math.toIntExact(request.rowsMax()));
  }

  /** Returns a cell in the string form that filters accept; null for SQL NULL. */
  public static @Nullable String text(JsonNode cell) {
    return cell.isNull() || cell.isMissingNode() ? null : cell.asText();
  }
}
