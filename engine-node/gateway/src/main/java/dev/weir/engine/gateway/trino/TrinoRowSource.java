package dev.weir.engine.gateway.trino;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.engine.analyzer.lineage.QuerySources;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.gateway.tracking.MeteringWatcher;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.session.RowSource;
import dev.weir.engine.session.RowSource.StagedRows;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.task.StatementTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.apache.arrow.memory.BufferAllocator;

/** The query of a write on a Trino cluster. Used by the write's thread. */
public final class TrinoRowSource implements RowSource {
  /** The rows of one staged file, which are held in memory until it is written. */
  private static final long FILE_BYTES = 16L << 20;

  private final TrackedQuery query;
  private final ParsedStatement statement;
  private final SessionOpener sessions;
  private final TrinoRunner trino;
  private final BufferAllocator allocator;

  /**
   * Checks the query, so that an invalid write does not resume the cluster.
   *
   * @throws WeirException if the query cannot run on a Trino cluster
   */
  public TrinoRowSource(
      TrackedQuery query,
      String sql,
      SessionOpener sessions,
      TrinoRunner trino,
      BufferAllocator allocator) {
    this.query = query;
    this.statement = trino.client().parse(sql);
    this.sessions = sessions;
    this.trino = trino;
    this.allocator = allocator;
    if (statement.mode() != Dialect.Mode.RUN) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the rows of EXPLAIN cannot be written to a table",
          "Remove EXPLAIN.");
    }
    int unused =
        trino
            .client()
            .check(query.context(), statement, sessions.resolve(query.context(), statement));
  }

  @Override
  public StagedRows stage(Supplier<Path> newFile) throws IOException {
    // Like every write, this selects its snapshots when it has left the queue.
    Resolution resolution = sessions.resolve(query.context(), statement);
    query.reads(resolution);
    StatementTask task =
        new StatementTask(query.context(), statement, resolution, 0, query.limits().definition());
    try (ParquetSink files = new ParquetSink(allocator, newFile)) {
      trino.run(task, new MeteringWatcher(query), files, FILE_BYTES);
      List<String> tables = resolution.pinned().stream().map(PinnedTable::name).distinct().toList();
      // The rest of the write must be interruptible again.
      query.canceller().enterWait();
      return new StagedRows(
          files.columns(), files.paths(), new QuerySources(tables, null, List.of()));
    } catch (NodeLostException e) {
      // The write's scheduler recognizes the cause and retries.
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          String.valueOf(e.getMessage()),
          "Nothing was committed. Run the statement again.",
          e);
    } finally {
      query.meter().watch(null);
    }
  }
}
