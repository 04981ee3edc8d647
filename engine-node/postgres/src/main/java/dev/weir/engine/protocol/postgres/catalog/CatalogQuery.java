package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.scope.Scope;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.analyzer.syntax.SyntaxTree;
import dev.weir.engine.dialect.StatementTranslator;
import dev.weir.engine.dialect.TranslatedStatement;
import dev.weir.engine.dialect.query.PostgresRewriter;
import dev.weir.sql.EditedText;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A query that reads only system relations, or that reads no table and calls a system function.
 * Immutable.
 *
 * @param sql the checked query in DuckDB's dialect
 * @param readsRelations false if it only calls functions
 * @param keys select the only tables and views that matter to the result; null if any may matter
 * @param warnings the differences from PostgreSQL that remain
 */
record CatalogQuery(
    String sql, boolean readsRelations, @Nullable List<RelationKey> keys, List<String> warnings) {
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
      String sql, Evidence evidence, SyntaxConverter converter, Map<String, Set<String>> provided) {
    try {
      return translate(sql, evidence, converter, provided);
    } catch (WeirException e) {
      if (evidence == Evidence.FUNCTION) {
        // The engine either understands the statement or reports the error with its position.
        return Optional.empty();
      }
      // A position would refer to the translated text.
      throw new WeirException(e.code(), SystemFunctions.withoutPrefix(e.getMessage()), e.hint(), e);
    }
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

  private static Optional<CatalogQuery> translate(
      String sql, Evidence evidence, SyntaxConverter converter, Map<String, Set<String>> provided) {
    if (sql.length() > LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.STATEMENT_TOO_LARGE,
          "the catalog query is longer than " + LENGTH_MAX + " characters",
          "Ask for fewer objects at a time.");
    }
    String simplified = SystemNames.simplify(sql);
    // A query of other tables may be in DuckDB's dialect, so it must not reach the translator.
    SyntaxTree written = SyntaxTree.parse(converter, Dialect.read(simplified).query().text());
    if (written.statements().stream().anyMatch(query -> readsOtherTable(query, Scope::fold))) {
      return Optional.empty();
    }
    TranslatedStatement translated =
        new StatementTranslator(new PostgresRewriter(converter, new CatalogRules()))
            .translate(simplified);
    ParsedStatement parsed =
        new StatementParser(converter, SystemFunctions.POLICY).parse(translated.sql());
    if (readsOtherTable(parsed.root(), name -> name)
        || parsed.hasUnknownPivots()
        || (evidence == Evidence.FUNCTION && !SystemFunctions.isCalledIn(parsed.root()))) {
      return Optional.empty();
    }
    return Optional.of(
        new CatalogQuery(
            withTableOids(parsed),
            !parsed.tables().isEmpty(),
            RelationPruning.findKeys(parsed, provided).orElse(null),
            translated.warnings()));
  }

  /**
   * Returns whether a query reads anything but system relations.
   *
   * @throws WeirException TABLE_NOT_FOUND for an unknown relation of a system schema
   */
  private static boolean readsOtherTable(Query query, UnaryOperator<String> folding) {
    List<List<String>> tables =
        query.findAll(FromItem.Table.class).stream()
            .filter(table -> table.findCte() == null)
            .map(table -> table.path().stream().map(folding).toList())
            .toList();
    for (List<String> table : tables) {
      if (SystemRelations.withoutSchema(table).size() < table.size()) {
        throw new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            "relation \"" + String.join(".", table) + "\" does not exist",
            "Weir emulates a part of PostgreSQL's catalog. Query pg_class to list its relations.");
      }
    }
    return !tables.stream().allMatch(SystemRelations::isEngineName);
  }
}
