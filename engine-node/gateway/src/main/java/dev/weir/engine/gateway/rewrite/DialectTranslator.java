package dev.weir.engine.gateway.rewrite;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.dialect.AssignedConstants;
import dev.weir.engine.dialect.Assignments;
import dev.weir.engine.dialect.StatementTranslator;
import dev.weir.engine.dialect.TranslatedStatement;
import dev.weir.engine.dialect.WrittenCommand;
import dev.weir.engine.gateway.cluster.HealthCheck;
import java.util.LinkedHashSet;
import java.util.Set;

/** Translates a request in PostgreSQL's dialect to DuckDB's. Thread-safe. */
public final class DialectTranslator {
  /** The user's text, its translation and the edits between them, in UTF-16. */
  private static final int BYTES_PER_CHAR = 4;

  private final StatementCache statements;
  private final LoadingCache<String, TranslatedStatement> translations;
  private final int charsMax;

  public DialectTranslator(
      StatementTranslator translator, StatementCache statements, int charsMax, long cacheBytesMax) {
    this.statements = statements;
    this.charsMax = charsMax;
    this.translations =
        Caffeine.newBuilder()
            .maximumWeight(cacheBytesMax / BYTES_PER_CHAR)
            .<String, TranslatedStatement>weigher(
                (sql, translated) -> sql.length() + translated.sql().length())
            .build(sql -> translator.translate(sql, statements.findWritten(sql).orElse(null)));
  }

  /**
   * Makes a statement that may run read the values that it assigns as the types of their columns.
   */
  RewrittenRequest castAssignments(RewrittenRequest current, Assignments.Catalog catalog) {
    WrittenCommand command =
        isNative(current) ? null : statements.findWritten(current.sql()).orElse(null);
    if (command == null) {
      return current;
    }
    QueryRequest request = current.request();
    Set<String> warnings = new LinkedHashSet<>();
    AssignedConstants constants =
        new AssignedConstants(
            request.parameterRows() == null ? request.parameters() : null, warnings::add);
    return current.edit(Assignments.cast(command, catalog, constants)).withDifferences(warnings);
  }

  /**
   * Translates a request to the dialect of its cluster.
   *
   * @throws WeirException if the statement cannot be given PostgreSQL's meaning
   */
  RewrittenRequest translate(RewrittenRequest current) {
    if (isNative(current)) {
      return current;
    }
    TranslatedStatement statement = load(current);
    return current
        .withSettings(translateSettings(current.request()))
        .reprint(statement.edited())
        .withDifferences(statement.warnings());
  }

  /** Returns the request with the dialect and the default namespace of its translation. */
  static QueryRequest translateSettings(QueryRequest request) {
    String namespace = request.defaultNamespace();
    return request
        .withDialect(SqlDialect.DUCKDB)
        .withDefaultNamespace(namespace == null ? null : request.dialect().namespaceOf(namespace));
  }

  private static boolean isNative(RewrittenRequest current) {
    return current.request().dialect() == SqlDialect.DUCKDB
        || (current.trino() && HealthCheck.matchesOnTrino(current.sql()));
  }

  private TranslatedStatement load(RewrittenRequest current) {
    TranslatedStatement statement = translations.get(current.sql());
    if (current.trino() && statement.evaluatesQuery()) {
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
