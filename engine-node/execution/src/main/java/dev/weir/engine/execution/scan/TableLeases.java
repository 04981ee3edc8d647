package dev.weir.engine.execution.scan;

import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.duckdb.DuckDBConnection;

/**
 * Leases the data files of a statement. If they do not fit in the file cache, the largest tables
 * are streamed instead. Thread-safe.
 */
public final class TableLeases {
  private final DuckEngine engine;
  private final DataFileLocator locator;
  private final ParquetScans scans;
  private boolean registered;

  public TableLeases(DuckEngine engine, DataFileLocator locator, ParquetScans scans) {
    this.engine = engine;
    this.locator = locator;
    this.scans = scans;
  }

  /**
   * Returns the lease.
   *
   * @param reads the reads of the plan's tables that are not in the hot tier
   * @throws dev.weir.contracts.error.WeirException as for {@link DataFileLocator#lease}
   */
  public DataFileLocator.Lease lease(
      StatementPlan plan, List<FileRead> reads, QueryContext context) {
    DeleteBitmap.Pins pins = new DeleteBitmap.Pins();
    try {
      // Before the lease: waiting for delete files while holding it could deadlock.
      plan.forEachCold((table, planned) -> pinDeletes(table, planned, pins));
      return leaseFiles(plan, reads, pins, context);
    } catch (RuntimeException | Error e) {
      pins.close();
      throw e;
    }
  }

  private DataFileLocator.Lease leaseFiles(
      StatementPlan plan, List<FileRead> reads, DeleteBitmap.Pins pins, QueryContext context) {
    if (locator instanceof FileStreamer streamer && streamer.mayExceedCapacity(reads)) {
      Map<RelationKey, List<FileRead>> tables = byTable(plan, reads);
      Set<RelationKey> streamed = streamer.selectStreamed(tables, context.deadline());
      if (!streamed.isEmpty()) {
        tables.keySet().removeAll(streamed);
        List<FileRead> pinned = tables.values().stream().flatMap(List::stream).toList();
        return stream(streamer, plan, streamed, pinned, pins, context);
      }
    }
    DataFileLocator.Lease files = locator.lease(reads, context.deadline(), context.peer());
    return pins.isEmpty() ? files : new LeaseWithBitmaps(files, pins::close);
  }

  private record LeaseWithBitmaps(DataFileLocator.Lease files, Runnable unpin)
      implements DataFileLocator.Lease {
    @Override
    public List<String> pathsOf(String location) {
      return files.pathsOf(location);
    }

    @Override
    public List<Long> firstRowsOf(String location) {
      return files.firstRowsOf(location);
    }

    @Override
    public long bytesFetched() {
      return files.bytesFetched();
    }

    @Override
    public boolean markSuspect() {
      return files.markSuspect();
    }

    @Override
    public void close() {
      try (files) {
        unpin.run();
      }
    }
  }

  private static Map<RelationKey, List<FileRead>> byTable(
      StatementPlan plan, List<FileRead> reads) {
    Map<String, FileRead> byLocation = new HashMap<>();
    reads.forEach(read -> byLocation.merge(read.file().location(), read, FileRead::union));
    Map<RelationKey, List<FileRead>> tables = new LinkedHashMap<>();
    plan.tables()
        .forEach(
            (key, table) -> {
              if (!plan.hot().containsKey(key)) {
                tables.put(
                    key,
                    table.files().stream().map(file -> byLocation.get(file.location())).toList());
              }
            });
    return tables;
  }

  private StreamingLease stream(
      FileStreamer streamer,
      StatementPlan plan,
      Set<RelationKey> streamed,
      List<FileRead> pinned,
      DeleteBitmap.Pins pins,
      QueryContext context) {
    Map<RelationKey, Map<String, DeleteBitmap>> deletedRows = new HashMap<>();
    for (RelationKey key : streamed) {
      deletedRows.put(key, pinDeletes(table(plan, key), plan.tables().get(key), pins));
    }
    FileStreamer.Window window =
        streamer.leaseWithWindow(pinned, context.deadline(), context.peer());
    StreamingState state = StreamingState.open(context.queryId());
    Map<RelationKey, StreamedTable> tables = new HashMap<>();
    StreamingLease lease = new StreamingLease(window, state, tables);
    try {
      state.track(pins, pins::close);
      registerFunction();
      for (RelationKey key : streamed) {
        PlannedTable planned = plan.tables().get(key);
        tables.put(
            key,
            new StreamedTable(
                engine, window, state, table(plan, key), planned, deletedRows.get(key)));
      }
      return lease;
    } catch (SQLException e) {
      lease.close();
      throw DuckErrors.plain(e);
    } catch (RuntimeException | LinkageError e) {
      lease.close();
      throw e;
    }
  }

  private static ResolvedTable table(StatementPlan plan, RelationKey key) {
    return (ResolvedTable) plan.resolution().relations().get(key);
  }

  private Map<String, DeleteBitmap> pinDeletes(
      ResolvedTable table, PlannedTable planned, DeleteBitmap.Pins pins) {
    ParquetScans.requireParquet(table, planned.files());
    Map<String, DeleteBitmap> bitmaps = new HashMap<>();
    for (DataFile file : planned.files()) {
      if (!planned.deletesOf(file).isEmpty()) {
        bitmaps.put(
            file.location(), scans.deleteBitmap(table, file, planned.deletesOf(file), pins::add));
      }
    }
    return bitmaps;
  }

  /** Registers the function on first use, so that a node that never streams does not load it. */
  private synchronized void registerFunction() throws SQLException {
    if (!registered) {
      try (DuckDBConnection connection = engine.connect()) {
        StreamFunction.register(connection);
      }
      registered = true;
    }
  }
}
