package dev.weir.engine.execution.scan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.planner.StreamedScan;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The lease of a statement that streams some of its tables and pins the others. Thread-safe. */
public final class StreamingLease implements DataFileLocator.Lease {
  /** A scan of every table once is not the end of a statement. */
  private static final double PERCENT_MAX = 99;

  private static final double NANOS_PER_SECOND = 1e9;

  private final FileStreamer.Window window;
  private final StreamingState state;
  private final Map<RelationKey, StreamedTable> tables;

  StreamingLease(
      FileStreamer.Window window, StreamingState state, Map<RelationKey, StreamedTable> tables) {
    this.window = window;
    this.state = state;
    this.tables = tables;
  }

  @Override
  public Map<RelationKey, StreamedScan> streamed() {
    return Map.copyOf(tables);
  }

  @Override
  public void cancel() {
    state.cancel();
  }

  @Override
  public @Nullable WeirException failure() {
    return state.failure();
  }

  /** Returns the share of the streamed rows that has been read; DuckDB cannot estimate it. */
  public double percent() {
    double read = 0;
    double total = 0;
    for (StreamedTable table : tables.values()) {
      long rows = table.rows();
      read += Math.min(table.rowsRead(), rows);
      total += rows;
    }
    return PERCENT_MAX * read / Math.max(1, total);
  }

  /**
   * Corrects DuckDB's profile, which omits the rows of table functions and counts the wait for the
   * object store as CPU time.
   */
  public void correct(RunProfile profile) {
    if (profile.root().path("query") instanceof ObjectNode query) {
      long rows = tables.values().stream().mapToLong(StreamedTable::rowsRead).sum();
      double seconds = query.path("cpu_time").asDouble() - state.waitNanos() / NANOS_PER_SECOND;
      query.put("total_rows_scanned", profile.rowsScanned() + rows);
      query.put("cpu_time", Math.max(0, seconds));
    }
  }

  @Override
  public List<String> pathsOf(String location) {
    return window.pinned().pathsOf(location);
  }

  @Override
  public List<Long> firstRowsOf(String location) {
    return window.pinned().firstRowsOf(location);
  }

  @Override
  public long bytesFetched() {
    return window.pinned().bytesFetched() + window.bytesFetched();
  }

  @Override
  public boolean markSuspect() {
    // Sections come directly from the object store, so a retry would read the same bytes.
    return state.failure() == null && window.pinned().markSuspect();
  }

  @Override
  public void close() {
    try {
      state.close();
    } finally {
      window.pinned().close();
    }
  }
}
