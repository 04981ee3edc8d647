package dev.weir.web.server.http;

import dev.weir.web.rows.EncodedRows;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Builds the HTTP response for rows that are already serialized as JSON. */
public final class RowsResponses {
  /** Header that reports a result cache {@code hit} or {@code miss}. */
  static final String CACHE_HEADER = "X-Weir-Cache";

  private RowsResponses() {}

  public static Response of(EncodedRows rows) {
    return Response.ok(rows.json(), MediaType.APPLICATION_JSON_TYPE)
        .header(CACHE_HEADER, rows.cacheHit() ? "hit" : "miss")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
