package dev.weir.engine.execution.duckdb;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.JsonMappers;

/**
 * DuckDB's profile of one query execution.
 *
 * @param root the profile's JSON; a missing node if there is no profile
 */
public record RunProfile(JsonNode root) {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final double MICROS_PER_SECOND = 1e6;

  /** The empty profile. */
  public static final RunProfile NONE = new RunProfile(JSON.missingNode());

  static RunProfile parse(String json) {
    try {
      return new RunProfile(JSON.readTree(json));
    } catch (JsonProcessingException e) {
      return NONE;
    }
  }

  /** Returns the number of rows that table scans examined. */
  public long rowsScanned() {
    return root.path("query").path("total_rows_scanned").asLong();
  }

  /** Returns the number of bytes read from files. */
  public long bytesRead() {
    return root.path("io").path("total_bytes_read").asLong();
  }

  /** Returns the CPU time summed over all threads. */
  public long cpuMicros() {
    return (long) (root.path("query").path("cpu_time").asDouble() * MICROS_PER_SECOND);
  }

  /** Returns the root operator, or a missing node. */
  public JsonNode plan() {
    return root.path("operator").path(0);
  }
}
