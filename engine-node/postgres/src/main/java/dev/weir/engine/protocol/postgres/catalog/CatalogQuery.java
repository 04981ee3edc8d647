package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.sql.EditedText;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A query that reads only system relations, or that reads no table and calls a system function.
 * Immutable.
 *
 * @param sql the checked query in DuckDB's dialect
 * @param readsRelations false if it only calls functions
 * @param keys select the only tables and views that matter to the result; null if any may matter
 */
record CatalogQuery(String sql, boolean readsRelations, @Nullable List<RelationKey> keys) {
  private static final int LENGTH_MAX = 1 << 20;

  /** How strongly the words of a statement suggest a catalog query. */
  enum Evidence {
    NONE,
    /** A word may be a system function, or as well a column such as {@code version}. */
    FUNCTION,
    /** The statement names a system schema or relation. */
    RELATION
  }

  /** Scans a statement's tokens, which costs far less than parsing it. */
  static Evidence scan(String sql, SqlDialect dialect) {
    Token keyword = MainKeyword.of(sql);
    if (!keyword.isWord("SELECT") && !keyword.isWord("VALUES") && !keyword.isWord("TABLE")) {
      return Evidence.NONE;
    }
    if (SequenceCalls.occurIn(sql)) {
      return Evidence.NONE;
    }
    Evidence evidence = Evidence.NONE;
    SqlLexer lexer = new SqlLexer(sql);
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; token = lexer.next()) {
      String name = token.isName() ? token.folded() : "";
      if (SystemRelations.isSystemSchema(name)
          || SystemRelations.contains(SystemRelations.PG_CATALOG, name)) {
        return Evidence.RELATION;
      }
      if (SystemFunctions.marksCatalogQuery(name, dialect)) {
        evidence = Evidence.FUNCTION;
      }
    }
    return evidence;
  }

  /**
   * Translates and checks a statement.
   *
   * @param provided see {@link CatalogDatabase#providedColumns}
   * @return empty if the statement is not a catalog query
   * @throws WeirException if it names a system relation and is invalid or not allowed
   */
  static Optional<CatalogQuery> parse(
      String sql, Evidence evidence, StatementParser parser, Map<String, Set<String>> provided) {
    ParsedStatement parsed;
    try {
      parsed = translate(sql, parser);
    } catch (WeirException e) {
      if (evidence == Evidence.FUNCTION) {
        // The engine either understands the statement or reports the error with its position.
        return Optional.empty();
      }
      // A position would refer to the translated text.
      throw new WeirException(e.code(), SystemFunctions.withoutPrefix(e.getMessage()), e.hint(), e);
    }
    List<List<String>> tables = parsed.references().stream().map(TableReference::path).toList();
    for (List<String> table : tables) {
      if (SystemRelations.withoutSchema(table).size() < table.size()) {
        throw new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            "relation \"" + String.join(".", table) + "\" does not exist",
            "Weir emulates a part of PostgreSQL's catalog. Query pg_class to list its relations.");
      }
    }
    String translated = parsed.text().text();
    boolean callsFunction = evidence == Evidence.RELATION || SystemFunctions.isCalledIn(translated);
    return tables.stream().allMatch(SystemRelations::isEngineName)
            && callsFunction
            && !parsed.hasUnknownPivots()
        ? Optional.of(
            new CatalogQuery(
                withTableOids(parsed),
                !tables.isEmpty(),
                RelationPruning.findKeys(parsed, provided).orElse(null)))
        : Optional.empty();
  }

  /**
   * Returns whether the query names the column through which {@code pg_type} is joined to columns.
   */
  boolean joinsColumnTypes() {
    return Dialect.mentions(sql, "atttypid") || Dialect.mentions(sql, "udt_name");
  }

  /** Returns the relations that matter with these parameters; empty if any may matter. */
  Optional<RelationSelection> select(List<@Nullable Object> parameters) {
    return keys == null ? Optional.empty() : RelationSelection.of(keys, parameters);
  }

  /** Adds the hidden column {@code tableoid} to the system tables of a query that mentions it. */
  private static String withTableOids(ParsedStatement parsed) {
    String sql = parsed.text().text();
    if (parsed.root().findAll(Expr.Column.class).stream()
        .noneMatch(column -> column.path().getLast().equals("tableoid"))) {
      return sql;
    }
    List<EditedText.Edit> edits = new ArrayList<>();
    for (TableReference table : parsed.references()) {
      long oid = SystemRelations.ofEngineName(table.path()).oid();
      if (oid != 0 && table.start() >= 0) {
        int end = table.start() + table.length();
        String label = table.alias().isEmpty() ? table.path().getLast() : table.alias();
        String extended =
            "(SELECT *, %s::UINTEGER AS tableoid FROM %s) AS %s"
                .formatted(oid, sql.substring(table.start(), end), SqlText.name(label));
        edits.add(new EditedText.Edit(table.start(), end, extended));
      }
    }
    return EditedText.of(sql, edits).text();
  }

  private static ParsedStatement translate(String sql, StatementParser parser) {
    if (sql.length() > LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.STATEMENT_TOO_LARGE,
          "the catalog query is longer than " + LENGTH_MAX + " characters",
          "Ask for fewer objects at a time.");
    }
    try {
      return parser.parse(QueryTranslator.translate(sql));
    } catch (SqlSyntaxException e) {
      throw new WeirException(
          ErrorCode.SYNTAX_ERROR, e.getMessage(), "Correct the query and run it again.", e);
    }
  }
}
