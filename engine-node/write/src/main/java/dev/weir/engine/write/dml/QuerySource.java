package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.lineage.QuerySources;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.commit.CommitLoop;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.RowConflictException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;

/**
 * Opens the query inside a write statement, in a session with the caller's privileges and policies.
 */
public final class QuerySource {

  private QuerySource() {}

  /**
   * An open query. Its owner must close the session.
   *
   * @param sql the SQL that the session runs
   * @param columns the column names and types, in order
   * @param numbered whether an extra last column holds the parameter row number
   */
  public record OpenQuery(
      SqlSession session, String sql, List<Map.Entry<String, String>> columns, boolean numbered) {

    /**
     * Returns the query as a relation with columns c0, c1 and so on, because its own column names
     * may not be unique.
     */
    String relation() {
      String names =
          IntStream.range(0, columns.size() + (numbered ? 1 : 0))
              .mapToObj(i -> "c" + i)
              .collect(Collectors.joining(", "));
      return "(" + sql + "\n) AS weir_query(" + names + ")";
    }

    /**
     * Returns the snapshot at which the query reads the table, or null if the table had none.
     * Refreshes the table if it was loaded before that snapshot.
     *
     * @throws RowConflictException if the table's schema or history has changed since it was loaded
     */
    @Nullable Snapshot snapshotOf(TableIdentifier name, Table table) {
      Set<String> read =
          session.tables().stream()
              .filter(pinned -> pinned.name().equalsIgnoreCase(name.toString()))
              .map(pinned -> Objects.requireNonNullElse(pinned.snapshotId(), ""))
              .collect(Collectors.toSet());
      Snapshot loaded = table.currentSnapshot();
      if (read.equals(Set.of(loaded == null ? "" : Long.toString(loaded.snapshotId())))) {
        return loaded;
      }
      Schema schema = table.schema();
      CommitLoop.refresh(table);
      if (table.schema().sameSchema(schema)) {
        // Any older snapshot that the query reads comes from an AT clause.
        for (Snapshot snapshot : SnapshotUtil.currentAncestors(table)) {
          if (read.contains(Long.toString(snapshot.snapshotId()))) {
            return snapshot;
          }
        }
      }
      throw new RowConflictException("changed the table while the statement was planned");
    }

    /**
     * Reports the lineage of writing the query's columns, in order, to the given table columns.
     *
     * @param replaced whether the table's existing content is replaced
     * @param tableColumns the target of each query column; null for a column that is not written
     */
    public void reportLineage(
        Progress progress,
        TableIdentifier table,
        boolean replaced,
        List<? extends @Nullable String> tableColumns) {
      QuerySources sources = session.sources();
      progress.reportLineage(
          sources.derive(table.toString(), replaced, tableColumns), sources.views());
    }

    /** Returns a source that maps the query's columns, in order, to the given table columns. */
    public MappedSource mapTo(List<String> tableColumns) {
      return mapTo(tableColumns, Isolation.SNAPSHOT);
    }

    /** Like {@link #mapTo(List)}, for a query that may read the target table. */
    public MappedSource mapTo(List<String> tableColumns, Isolation isolation) {
      return mapTo(tableColumns, isolation, ChangedRows.NONE);
    }

    /** Like {@link #mapTo(List, Isolation)}, for a statement that may return its rows. */
    public MappedSource mapTo(
        List<String> tableColumns, Isolation isolation, ChangedRows receiver) {
      Map<String, MappedSource.Column> mapped = new LinkedHashMap<>();
      for (int i = 0; i < tableColumns.size(); i++) {
        mapped.put(
            tableColumns.get(i), new MappedSource.Column("c" + i, columns.get(i).getValue()));
      }
      String number = "c" + columns.size() + " + 1";
      return new MappedSource(
          session.connection(),
          relation(),
          null,
          mapped,
          false,
          cause -> failure(session, cause),
          session::close) {
        @Override
        public Isolation isolation() {
          return isolation;
        }

        @Override
        public ChangedRows receiver() {
          return receiver;
        }

        @Override
        public String rowNumber() {
          return numbered ? number : super.rowNumber();
        }
      };
    }

    // Drop the error position: it refers to the wrapped query, not to the user's statement.
    static WeirException failure(SqlSession session, SQLException cause) {
      WeirException known = session.failure(cause);
      return new WeirException(
          known.code(), String.valueOf(known.getMessage()), known.hint(), cause);
    }
  }

  /** Opens the query. Errors carry their position in the whole statement. */
  public static OpenQuery open(
      SessionOpener opener, QueryContext context, ComposedSql query, CancellableSqlRunner run)
      throws InterruptedException {
    return describe(openSession(opener, context, query), query, run, true);
  }

  /** Like {@link #open}, for a caller that reads no rows and so needs no warnings. */
  public static OpenQuery openForColumns(
      SessionOpener opener, QueryContext context, ComposedSql query, CancellableSqlRunner run)
      throws InterruptedException {
    return describe(openSession(opener, context, query), query, run, false);
  }

  private static SqlSession openSession(
      SessionOpener opener, QueryContext context, ComposedSql query) throws InterruptedException {
    try {
      return opener.open(context, query.text());
    } catch (WeirException failure) {
      throw query.mapPosition(failure);
    }
  }

  /**
   * Describes the session's query, and closes the session on failure.
   *
   * @param warn whether to report the query's warnings, which can fail a client that has none
   */
  public static OpenQuery describe(
      SqlSession session, ComposedSql query, CancellableSqlRunner run, boolean warn)
      throws InterruptedException {
    try {
      // Let DuckDB bind the user's query on its own first. Errors found in the DESCRIBE statement
      // below would have shifted positions.
      requireBound(session, query);
      boolean numbered = query.rows() != null;
      String sql = query.rows() == null ? session.sql() : query.rows().substitute(session.sql());
      List<Map.Entry<String, String>> columns =
          MappedSource.describe(run, session.connection(), sql);
      if (warn) {
        session.warnings().forEach(run::warn);
      }
      return new OpenQuery(
          session, sql, columns.subList(0, columns.size() - (numbered ? 1 : 0)), numbered);
    } catch (SQLException failure) {
      // The query has already been validated, so this error is caused by a parameter value.
      WeirException known = OpenQuery.failure(session, failure);
      session.close();
      throw known;
    } catch (RuntimeException | InterruptedException failure) {
      session.close();
      throw failure;
    }
  }

  private static void requireBound(SqlSession session, ComposedSql query) {
    try (PreparedStatement bound = session.connection().prepareStatement(session.sql())) {
      bound.getMetaData();
    } catch (SQLException failure) {
      throw query.mapPosition(session.failure(failure));
    }
  }
}
