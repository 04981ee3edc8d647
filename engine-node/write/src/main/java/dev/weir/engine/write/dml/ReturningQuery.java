package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.execution.statement.ArrowExecution;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.execution.statement.MaskConstants;
import dev.weir.engine.execution.statement.PolicyTime;
import dev.weir.engine.execution.statement.SessionDescription;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import dev.weir.types.ColumnTypes;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * The RETURNING clause of a statement, as a query with the caller's privileges. It runs before the
 * commit, so its failure writes nothing. The write itself ensures that its rows pass the caller's
 * row filter, and the list reads them through the caller's masks. Immutable.
 */
public final class ReturningQuery {
  private final DataCommand.Returning statement;
  private final SessionOpener sessions;
  private final QueryContext context;
  private final TableIdentifier table;
  private final List<Types.NestedField> columns;
  private final ColumnTypes types;
  private final Map<String, String> masks;

  /**
   * Stands for the rows while the query is validated. It is random, so the user's text cannot
   * contain it.
   */
  private final String placeholder;

  /**
   * Resolves the statement's table.
   *
   * @throws WeirException PERMISSION_DENIED unless the caller may read it
   */
  public ReturningQuery(
      DataCommand.Returning statement,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      QueryContext context) {
    // The list is evaluated twice: once to verify it, and once for its result.
    if (SequenceCalls.changeOccursIn(statement.list().tokens())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "RETURNING cannot call nextval or setval",
          "Store the value in a column and return that, or call the function in a separate query.");
    }
    Relation relation =
        access.require(statement.table(), RelationKind.TABLE, Privilege.SELECT, context);
    this.table = TableAccess.identifier(relation);

    this.statement = statement;
    this.sessions = sessions;
    this.context = context;
    Table loaded = catalogs.loadTable(table, context.caller());
    this.columns = loaded.schema().columns();
    this.types = ColumnTypes.of(loaded);
    sessions.requireApplicable(table, relation.getPolicy(), loaded.schema(), types);
    Map<String, String> expressions = sessions.masks(table, relation.getPolicy());
    expressions.replaceAll(
        (_, mask) ->
            PolicyTime.rewrite(
                mask, name -> loaded.schema().caseInsensitiveFindField(name) != null));
    this.masks = MaskConstants.cast(expressions, types, loaded.schema()::findColumnName);
    this.placeholder = select(column -> "NULL") + " WHERE '" + UUID.randomUUID() + "' IS NULL";
  }

  /** Returns the result columns. */
  public List<ResultColumn> describe() {
    ComposedSql text = text();
    try (SqlSession session = sessions.openEmpty(context, text.text())) {
      return SessionDescription.listColumns((DuckSession) session);
    } catch (WeirException failure) {
      throw text.mapPosition(failure);
    }
  }

  /**
   * Reports the result for the changed rows.
   *
   * @param rows see {@link dev.weir.engine.write.source.ChangedRows}; null if there are none
   */
  public void report(@Nullable Path rows, Progress progress) throws InterruptedException {
    ComposedSql text = text();
    QueryContext bound = text.bind(context);
    CancellableSqlRunner run = new CancellableSqlRunner(bound, progress);
    QuerySource.OpenQuery query = QuerySource.open(sessions, bound, text, run);
    try (SqlSession session = query.session()) {
      if (!query.sql().contains(placeholder)) {
        throw new IllegalStateException("the query has lost the placeholder of its rows");
      }
      String changed =
          rows == null
              ? placeholder
              : select(types::decode) + " FROM " + StoredFiles.writtenRelation(List.of(rows));
      String unguarded = query.sql().replace(placeholder, changed);
      try {
        String sql = ArrowExecution.guardIntervals(unguarded, session.connection());
        if (rows == null
            ? run.query(session.connection(), sql, ResultSet::next)
            : !hasSameCount(run, session.connection(), sql, rows)) {
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "RETURNING must yield one row for each changed row",
              "Nothing was written. Remove aggregates, DISTINCT and UNNEST from the list.");
        }
        progress.returned(run.query(session.connection(), sql, ArrowExecution::buffer));
      } catch (SQLException failure) {
        throw !masks.isEmpty() && HiddenValues.mayBeQuotedBy(failure)
            ? HiddenValues.translate(failure)
            : QuerySource.OpenQuery.failure(session, failure);
      }
    }
  }

  /**
   * Drivers take the number of returned rows for the number of changed rows. COPY also evaluates
   * every value, and reports the error that DuckDB's driver would lose in a streamed result.
   */
  private static boolean hasSameCount(
      CancellableSqlRunner run, DuckDBConnection connection, String sql, Path rows)
      throws SQLException, InterruptedException {
    long returned =
        run.update(
            connection,
            "COPY (SELECT hash(weir_result) FROM (%s) AS weir_result) TO %s (FORMAT parquet)"
                .formatted(sql, SqlText.string(rows + ".hashes")));
    String count = "SELECT count(*) FROM " + StoredFiles.writtenRelation(List.of(rows));
    return run.query(connection, count, result -> result.next() && result.getLong(1) == returned);
  }

  ComposedSql text() {
    ComposedSql text =
        new ComposedSql().add(statement.descriptor().execution().sources().with()).add("SELECT ");
    SqlSlice list = statement.list();
    TokenSpan tokens = list.tokens();
    int copied = 0;
    // The alias of a subquery has no namespace, so namespace.table.column loses its first part.
    for (int i = 0; i < tokens.size(); i = tokens.startsQuery(i + 1) ? tokens.after(i) : i + 1) {
      if (tokens.get(i).isNamed(table.namespace().toString())
          && tokens.is(i + 1, ".")
          && tokens.at(i + 2).isNamed(table.name())
          && tokens.is(i + 3, ".")) {
        text.add(list.subSlice(copied, tokens.get(i).start()));
        copied = tokens.get(i + 2).start();
      }
    }
    return text.add(list.subSlice(copied, list.text().length()))
        .add("\nFROM (" + masked(placeholder) + ") AS " + SqlText.name(statement.alias()));
  }

  /** REPLACE fails if a masked column was renamed after the policy was resolved. */
  private String masked(String rows) {
    return masks.isEmpty()
        ? rows
        : masks.entrySet().stream()
            .map(mask -> mask.getValue() + " AS " + SqlText.name(exactName(mask.getKey())))
            .collect(Collectors.joining(", ", "SELECT * REPLACE (", ") FROM (" + rows + ")"));
  }

  private String exactName(String column) {
    return columns.stream()
        .map(Types.NestedField::name)
        .filter(column::equalsIgnoreCase)
        .findFirst()
        .orElse(column);
  }

  private String select(Function<Types.NestedField, String> value) {
    return columns.stream()
        .map(
            column ->
                "CAST(%s AS %s) AS %s"
                    .formatted(
                        value.apply(column), types.engineName(column), SqlText.name(column.name())))
        .collect(Collectors.joining(", ", "SELECT ", ""));
  }
}
