package dev.weir.engine.write;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.lineage.QuerySources;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Rows of a query inside a statement, on a session that sees what the caller may see. Stateless.
 */
public final class QuerySource {

  private QuerySource() {}

  /**
   * An open query; whoever has it closes the session.
   *
   * @param sql that the session runs
   * @param columns name and type, in order
   * @param numbered whether another column follows them: the number of the row of parameters
   */
  public record OpenQuery(
      SqlSession session, String sql, List<Map.Entry<String, String>> columns, boolean numbered) {

    /** The query as a relation whose columns are c0, c1 and so on: its own names may repeat. */
    String relation() {
      String names =
          IntStream.range(0, columns.size() + (numbered ? 1 : 0))
              .mapToObj(i -> "c" + i)
              .collect(Collectors.joining(", "));
      return "(" + sql + "\n) AS weir_query(" + names + ")";
    }

    /**
     * Whether the query reads the table in that state and no other.
     *
     * @param state null: the table has never had rows
     */
    boolean isPinnedTo(TableIdentifier name, @Nullable Snapshot state) {
      String id = state == null ? null : Long.toString(state.snapshotId());
      return session.tables().stream()
          .filter(table -> table.name().equalsIgnoreCase(name.toString()))
          .anyMatch(table -> Objects.equals(table.snapshotId(), id));
    }

    /**
     * Tells what becomes of a table when the query gives its columns, in order, to those.
     *
     * @param replaced whether nothing is left of what is in the table
     * @param tableColumns null for a column of the query that none gets
     */
    public void tell(
        Progress progress,
        TableIdentifier table,
        boolean replaced,
        List<? extends @Nullable String> tableColumns) {
      QuerySources sources = session.sources();
      progress.makes(sources.derive(table.toString(), replaced, tableColumns), sources.views());
    }

    /** The source that gives its columns, in order, to those of the table. */
    public MappedSource to(List<String> tableColumns) {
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
        String rowNumber() {
          return numbered ? number : super.rowNumber();
        }
      };
    }

    // Places in what was run mean nothing: the query was wrapped.
    private static WeirException failure(SqlSession session, SQLException cause) {
      WeirException known = session.failure(cause);
      return new WeirException(
          known.code(), String.valueOf(known.getMessage()), known.hint(), cause);
    }
  }

  /** Opens the query; its failures carry their place in the whole statement. */
  public static OpenQuery open(
      SessionOpener opener, QueryContext context, ComposedSql query, StatementRun run)
      throws InterruptedException {
    SqlSession session;
    try {
      session = opener.open(context, query.text());
    } catch (WeirException failure) {
      throw query.placed(failure);
    }
    return described(session, query, run);
  }

  private static OpenQuery described(SqlSession session, ComposedSql query, StatementRun run)
      throws InterruptedException {
    try {
      // DESCRIBE would shift the places of failures, so the bare text is bound before.
      requireBound(session, query);
      boolean numbered = query.rows() != null;
      String sql = query.rows() == null ? session.sql() : query.rows().placed(session.sql());
      List<Map.Entry<String, String>> columns =
          MappedSource.describe(run, session.connection(), sql);
      session.warnings().forEach(run::warn);
      return new OpenQuery(
          session, sql, columns.subList(0, columns.size() - (numbered ? 1 : 0)), numbered);
    } catch (SQLException failure) {
      // What depends on the values of parameters.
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
      throw query.placed(session.failure(failure));
    }
  }
}
