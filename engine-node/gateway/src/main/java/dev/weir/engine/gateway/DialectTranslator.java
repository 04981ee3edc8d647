package dev.weir.engine.gateway;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.postgres.AssignedConstants;
import dev.weir.engine.analyzer.postgres.Assignments;
import dev.weir.engine.analyzer.postgres.LockingClause;
import dev.weir.engine.analyzer.postgres.StatementTranslator;
import dev.weir.engine.analyzer.postgres.TranslatedStatement;
import dev.weir.sql.EditedText;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Translates a request in PostgreSQL's dialect to DuckDB's. Every later step, including the result
 * cache and the compute node, sees only the translation. Thread-safe.
 */
final class DialectTranslator {
  /** The user's text, its translation and the edits between them, in UTF-16. */
  private static final int BYTES_PER_CHAR = 4;

  private final LoadingCache<String, TranslatedStatement> translations;
  private final int charsMax;

  DialectTranslator(StatementTranslator translator, int charsMax, long cacheBytesMax) {
    this.charsMax = charsMax;
    this.translations =
        Caffeine.newBuilder()
            .maximumWeight(cacheBytesMax / BYTES_PER_CHAR)
            .<String, TranslatedStatement>weigher(
                (sql, translated) -> sql.length() + translated.sql().length())
            .build(translator::translate);
  }

  /**
   * Applies an action to the request in the dialect of its cluster, and locates its failure in the
   * user's text.
   *
   * @throws WeirException also if the statement cannot be given PostgreSQL's meaning
   */
  <T> T apply(QueryRequest request, boolean trino, Function<QueryRequest, T> action) {
    if (isNative(request, trino)) {
      return action.apply(request);
    }
    TranslatedStatement statement = load(request, trino);
    try {
      return action.apply(translated(request, statement));
    } catch (WeirException failure) {
      throw statement.explain(failure);
    }
  }

  /**
   * Like the other overload, for a statement that may run, and whose values must therefore be read
   * as the types of their columns.
   */
  <T> T apply(
      QueryRequest request,
      boolean trino,
      Assignments.Catalog catalog,
      Consumer<String> warnings,
      Function<QueryRequest, T> action) {
    if (isNative(request, trino)) {
      return action.apply(request);
    }
    AssignedConstants constants =
        new AssignedConstants(
            request.parameterRows() == null ? request.parameters() : null, warnings);
    EditedText typed = Assignments.cast(request.sql(), catalog, constants);
    if (typed.text().equals(request.sql())) {
      return apply(request, trino, action);
    }
    try {
      return apply(request.withSql(typed.text()), trino, action);
    } catch (WeirException failure) {
      throw new TranslatedStatement(request.sql(), typed, false).explain(failure);
    }
  }

  /** Lists the differences from PostgreSQL that remain in a request that has been translated. */
  List<String> listWarnings(QueryRequest request, boolean trino) {
    if (isNative(request, trino)) {
      return List.of();
    }
    return Stream.concat(
            LockingClause.find(request.sql()).map(_ -> LockingClause.WARNING).stream(),
            translations.get(request.sql()).warnings().stream())
        .toList();
  }

  private static boolean isNative(QueryRequest request, boolean trino) {
    return request.dialect() == SqlDialect.DUCKDB
        || (trino && HealthCheck.matchesOnTrino(request.sql()));
  }

  private static QueryRequest translated(QueryRequest request, TranslatedStatement statement) {
    String namespace = request.defaultNamespace();
    return request
        .withSql(statement.sql())
        .withDialect(SqlDialect.DUCKDB)
        .withDefaultNamespace(namespace == null ? null : request.dialect().namespaceOf(namespace));
  }

  private TranslatedStatement load(QueryRequest request, boolean trino) {
    TranslatedStatement statement = translations.get(request.sql());
    if (trino && statement.evaluatesQuery()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a Trino cluster cannot run a query in PostgreSQL's dialect",
          "Choose a DuckDB cluster, or connect to the database weir and write Trino's SQL.");
    }
    if (statement.sql().length() > charsMax) {
      throw new WeirException(
          ErrorCode.STATEMENT_TOO_LARGE,
          "translated to DuckDB's dialect, the statement is longer than " + charsMax + " bytes",
          "Split the statement, or move parts of it into views.");
    }
    return statement;
  }
}
