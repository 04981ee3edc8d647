package dev.weir.engine.dialect.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ExplainPrefix;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.analyzer.syntax.SqlPrinter;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.analyzer.syntax.SyntaxTree;
import dev.weir.engine.analyzer.syntax.TreeEditor;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites SQL of PostgreSQL's dialect into DuckDB's SQL that gives PostgreSQL's value or an error.
 *
 * <p>The rewrite needs no catalog. Where the types of operands decide, it calls the macros of
 * {@code operators.sql}, so a stored result stays right when a column changes its type. It relies
 * on no setting, so the views and policies that a statement reads keep their own meaning.
 *
 * <p>A text must be rewritten only once. One that DuckDB cannot parse is returned unchanged, for
 * {@code StatementParser} to report. Thread-safe.
 */
public final class PostgresRewriter {
  private static final String SELECT = "SELECT ";

  /** Rules for the functions and types that only one kind of query has. */
  @FunctionalInterface
  public interface Extension {
    /**
     * Returns the replacement of a node, or {@code translated} itself to retain it.
     *
     * @param translated the dialect's replacement of the node
     * @param editor has the replacements of the node's children
     */
    Fragment rewrite(Node node, Fragment translated, TreeEditor editor);
  }

  private record Parsed(Dialect dialect, Query query) {}

  private final SyntaxConverter converter;
  private final SqlPrinter printer;
  private final Consumer<String> warnings;
  private final List<String> arguments;
  private final Extension extension;

  public PostgresRewriter(SyntaxConverter converter) {
    this(converter, (_, translated, _) -> translated);
  }

  public PostgresRewriter(SyntaxConverter converter, Extension extension) {
    this(converter, extension, _ -> {}, List.of());
  }

  private PostgresRewriter(
      SyntaxConverter converter,
      Extension extension,
      Consumer<String> warnings,
      List<String> arguments) {
    this.extension = extension;
    this.arguments = arguments;
    this.warnings = warnings;
    this.converter = converter;
    this.printer = new SqlPrinter(converter);
  }

  /** Returns a rewriter that reports where a result may still differ from PostgreSQL's. */
  public PostgresRewriter reportingTo(Consumer<String> receiver) {
    return new PostgresRewriter(converter, extension, receiver, arguments);
  }

  /** Returns a rewriter for the body of a macro with these parameters. */
  public PostgresRewriter inMacro(List<String> names) {
    return new PostgresRewriter(converter, extension, warnings, names);
  }

  /**
   * Rewrites a query, which may follow EXPLAIN, and gives its columns PostgreSQL's names.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if the value would differ from PostgreSQL's, or
   *     VALUE_ERROR for an invalid literal
   */
  public String rewriteQuery(String sql) {
    Parsed parsed = parse(sql);
    if (parsed == null) {
      return sql;
    }
    int explain = ExplainPrefix.of(sql).end();
    String prefix = explain == 0 ? "" : sql.substring(0, explain) + " ";
    return prefix + print(parsed, true);
  }

  /** Rewrites the source of an INSERT. Unlike {@link #rewriteQuery}, it retains a VALUES list. */
  public String rewriteSource(String sql) {
    Parsed parsed = parse(sql);
    if (parsed == null) {
      return sql;
    }
    boolean values =
        parsed.query() instanceof Query.Select select
            && select.from() instanceof FromItem.Values
            && select.children().size() == 2;
    String printed = print(parsed, !values);
    if (!values) {
      return printed;
    }
    TokenSpan tokens = TokenSpan.of(printed);
    return tokens.inside(tokens.find(i -> tokens.is(i, "("))).text();
  }

  /** Rewrites a scalar expression, and returns it in parentheses. */
  public String rewriteExpression(String sql) {
    Parsed parsed = parse(SELECT + "(" + sql + "\n)");
    if (parsed == null) {
      return sql;
    }
    if (parsed.query().loneExpression() == null) {
      throw new WeirException(
          ErrorCode.SYNTAX_ERROR, "expected one expression", "Check the parentheses.");
    }
    return "(" + print(parsed, false).substring(SELECT.length()) + ")";
  }

  /** Rewrites the type of a column definition, where DuckDB's type of that name is narrower. */
  public static String rewriteType(String type) {
    return Types.rewriteDefinition(type);
  }

  /** Returns null if the text is not one query, which {@code StatementParser} then refuses. */
  private @Nullable Parsed parse(String sql) {
    String normalized = PostgresSyntax.normalize(sql);
    Parsed parsed = parse(Dialect.read(normalized));
    if (parsed == null && !Dialect.mentions(sql, "pivot")) {
      parsed = parse(Dialect.read(normalized, true));
    }
    if (parsed == null
        && (parse(Dialect.read(sql)) != null || parse(Dialect.read(sql, true)) != null)) {
      throw Translation.unsupported(
          "this syntax of DuckDB", "Run the statement in DuckDB's dialect, or use standard SQL.");
    }
    return parsed;
  }

  private @Nullable Parsed parse(Dialect dialect) {
    List<Query> statements = SyntaxTree.parse(converter, dialect.query().text()).statements();
    return statements.size() == 1 ? new Parsed(dialect, statements.getFirst()) : null;
  }

  private String print(Parsed parsed, boolean namesResult) {
    Translation translation = new Translation(parsed.dialect().query().text(), warnings, arguments);
    CaseConflicts conflicts = CaseConflicts.find(parsed.query());
    ExpressionRules expressions = new ExpressionRules(translation, conflicts, parsed.query());
    AliasScopes scopes = new AliasScopes(translation);
    SetOperationRules sets = new SetOperationRules(translation, conflicts, scopes, parsed.query());
    SelectRules selects =
        new SelectRules(translation, conflicts, scopes, sets, parsed.query(), namesResult);
    FromRules from = new FromRules(translation);
    for (Node node : parsed.query().findAll(Node.class).reversed()) {
      Fragment rebuilt = translation.rebuild(node);
      Operand translated =
          switch (node) {
            case Expr expression -> expressions.rewrite(expression, rebuilt);
            case Query.Select select -> Operand.of(selects.rewrite(select));
            case Query.SetOperation operation -> Operand.of(sets.rewrite(operation));
            case FromItem.Values values when namesResult || values.parent() != parsed.query() ->
                Operand.of(sets.rewrite(values));
            case Query.OrderBy order -> Operand.of(rewriteOrder(translation, order));
            case FromItem item -> Operand.of(from.rewrite(item, rebuilt));
            case Query _, Query.Cte _, Query.Modifier _ -> Operand.of(rebuilt);
          };
      Fragment extended = extension.rewrite(node, translated.sql(), translation.editor());
      translation.set(node, extended == translated.sql() ? translated : Operand.of(extended));
    }
    return printer.print(parsed.query(), translation.editor());
  }

  private static Fragment rewriteOrder(Translation translation, Query.OrderBy order) {
    // The keys of an ordered-set aggregate are its input.
    if (!(order.parent() instanceof Expr.Call call && call.name().matches("mode|quantile_.*"))) {
      order.keys().forEach(key -> translation.set(key, JsonRules.sortKey(translation.get(key))));
    }
    return translation.rebuild(order).withNullsLargest();
  }
}
