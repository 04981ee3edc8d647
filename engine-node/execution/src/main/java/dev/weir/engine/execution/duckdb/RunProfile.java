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

  /** Limits an estimate, because DuckDB does not see the row groups that the file cache skipped. */
  private static final long ROW_GROUP_ROWS_MAX = 1 << 20;

  /** The empty profile. */
  public static final RunProfile NONE = new RunProfile(JSON.missingNode());

  public static RunProfile parse(String json) {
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

  /**
   * Estimates the rows of the scanned row groups. For Parquet files, {@link #rowsScanned} omits the
   * rows that a filter rejected.
   *
   * @param rowsPlanned the rows of the statement's data files
   */
  public long estimateRowsDecoded(long rowsPlanned) {
    long scanned = root.path("query").path("total_row_groups_scanned").asLong();
    long all = Math.max(1, root.path("query").path("total_row_groups_to_scan").asLong());
    return Math.max(
        rowsScanned(), scanned * Math.min(ROW_GROUP_ROWS_MAX, Math.ceilDiv(rowsPlanned, all)));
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
