package dev.weir.engine.write.dml;

import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.lineage.QuerySources;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.RowSource;
import dev.weir.engine.session.RowSource.StagedRows;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBConnection;

/**
 * The session of a write whose query another engine has run. Its statement reads the staged rows,
 * which are deleted when it closes.
 */
public final class StagedQuery implements SqlSession {
  private final SqlSession session;
  private final StagedWork work;
  private final StagedRows rows;

  private StagedQuery(SqlSession session, StagedWork work, StagedRows rows) {
    this.session = session;
    this.work = work;
    this.rows = rows;
  }

  /**
   * Runs the context's {@link RowSource} if it has one, and otherwise opens the query in DuckDB.
   */
  public static OpenQuery open(
      TableWriter writer,
      SessionOpener opener,
      QueryContext context,
      ComposedSql query,
      Progress progress)
      throws InterruptedException {
    RowSource source = context.source();
    if (source == null) {
      return QuerySource.open(opener, context, query, new CancellableSqlRunner(context, progress));
    }
    StagedWork work = writer.begin(context);
    StagedQuery staged = null;
    try {
      StagedRows rows = source.stage(() -> work.newPath("rows.parquet"));
      staged = new StagedQuery(opener.open(context, "SELECT 1"), work, rows);
      return new OpenQuery(
          staged,
          staged.sql(),
          rows.columns().stream().map(column -> Map.entry(column.name(), column.type())).toList(),
          false);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    } finally {
      if (staged == null) {
        work.close();
      }
    }
  }

  @Override
  public DuckDBConnection connection() {
    return session.connection();
  }

  /** The casts restore the types that Arrow carries as strings, such as UUID. */
  @Override
  public String sql() {
    return IntStream.range(0, rows.columns().size())
            .mapToObj(i -> "CAST(c" + i + " AS " + rows.columns().get(i).type() + ")")
            .collect(Collectors.joining(", ", "SELECT ", " FROM read_parquet("))
        + SqlText.strings(rows.files().stream().map(Path::toString).toList())
        + ", hive_partitioning = false)";
  }

  @Override
  public List<PinnedTable> tables() {
    return session.tables();
  }

  @Override
  public boolean reads(TableIdentifier relation) {
    return rows.sources().relations().contains(relation.toString());
  }

  @Override
  public QuerySources sources() {
    return rows.sources();
  }

  @Override
  public Map<String, List<String>> orderedColumns() {
    return Map.of();
  }

  @Override
  public boolean hasDataDependentColumns() {
    return false;
  }

  @Override
  public List<Warning> warnings() {
    return List.of();
  }

  @Override
  public WeirException failure(SQLException e) {
    return session.failure(e);
  }

  @Override
  public void cancel() {
    session.cancel();
  }

  @Override
  public void close() {
    try (work) {
      session.close();
    }
  }
}
