package dev.weir.contracts.rows;

import dev.weir.contracts.caller.Caller;
import java.util.List;
import java.util.Map;

/**
 * The request that a batch of rows is sent with.
 *
 * @param table {@code namespace.table}
 * @param mediaType the body's {@code Content-Type}; empty if it has none
 * @param parameters the query parameters, which the gateway validates
 */
public record RowBatch(
    Caller caller, String table, String mediaType, Map<String, List<String>> parameters) {
  /** The media type of newline-delimited JSON. */
  public static final String NDJSON = "application/x-ndjson";

  /** The media type of Arrow's IPC streaming format. */
  public static final String ARROW = "application/vnd.apache.arrow.stream";
}
