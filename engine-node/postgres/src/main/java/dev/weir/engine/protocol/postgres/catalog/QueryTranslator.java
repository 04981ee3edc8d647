package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Translates a query on the system catalog from PostgreSQL's dialect to DuckDB's.
 *
 * <p>It is not a full parser: it recognizes operands and nesting, rewrites what the dialects spell
 * differently, and copies the rest. The result is untrusted, and is parsed and checked like any
 * other query. Used once, by one thread.
 */
final class QueryTranslator {
  private static final int DEPTH_MAX = 100;

  private static final Set<String> KEYWORDS =
      words(
          """
          all and as asc at between both by cross desc distinct else escape except fetch for from
          full group having ilike in inner intersect is isnull join lateral leading like limit
          natural not notnull nulls offset on or order outer recursive select then trailing union
          using values when where window with""");

  private static final Set<String> UNNAMED_VALUES = words("null true false");

  private static final Set<String> AFTER_FROM =
      words("except fetch group having intersect limit offset order select union where window");

  private static final Set<String> NEUTRAL_COLLATIONS = Set.of("default", "C", "POSIX");

  private final TokenCursor tokens;
  private int depth;

  private QueryTranslator(String sql) {
    this.tokens = new TokenCursor(sql);
  }

  /**
   * Returns the query in DuckDB's dialect.
   *
   * @throws SqlSyntaxException for unbalanced nesting or a malformed token
   * @throws WeirException STATEMENT_NOT_SUPPORTED
   */
  static String translate(String sql) {
    return Term.join(new QueryTranslator(sql).sequence(token -> false, false));
  }

  static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  /**
   * Reads terms up to the end of the statement or a closing token, which is not consumed.
   *
   * @param inFrom whether the terms are in parentheses in place of a table
   */
  private List<Term> sequence(Predicate<Token> closes, boolean inFrom) {
    requireDepth(++depth);
    List<Term> terms = new ArrayList<>();
    boolean query = false;
    boolean from = inFrom;
    boolean table = inFrom;
    while (tokens.hasNext() && !closes.test(tokens.peek())) {
      Term previous = terms.isEmpty() ? Term.of(Term.Kind.SYMBOL, "(") : terms.getLast();
      Term term = previous.is("as") && isAlias() ? alias() : term(previous, table);
      terms.add(term);
      query |= term.is("select");
      boolean startsFrom = term.is("from") && query && !previous.is("distinct");
      from = startsFrom || (from && (term.isOperand() || !AFTER_FROM.contains(term.sql())));
      table = from && (startsFrom || term.is("join") || term.is(",") || term.is("lateral"));
    }
    depth--;
    return SelectLists.label(Operators.translate(terms));
  }

  private static void requireDepth(int levels) {
    if (levels > DEPTH_MAX) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the catalog query is nested more than " + DEPTH_MAX + " levels deep",
          "Split it into common table expressions.");
    }
  }

  private boolean isAlias() {
    Token token = tokens.peek();
    return token.isName() && !token.isWord("NOT") && !token.isWord("MATERIALIZED");
  }

  private Term alias() {
    String alias = tokens.foldedName();
    return Term.name(SqlText.name(alias), alias);
  }

  /** Reads a term; {@code table} is true where FROM expects a table. */
  private Term term(Term previous, boolean table) {
    Token token = tokens.peek();
    if (token.isWord("OPERATOR") && tokens.peek(1).isSymbol('(')) {
      return qualifiedOperator();
    }
    if (token.isWord("SIMILAR")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "SIMILAR TO is not supported in catalog queries",
          "Use LIKE or the operator ~.");
    }
    boolean quantifier = token.isWord("ALL") && previous.kind() == Term.Kind.SYMBOL;
    if (token.isWordIn(KEYWORDS) && !quantifier) {
      return Term.of(Term.Kind.KEYWORD, tokens.foldedName());
    }
    if (token.kind() == Token.Kind.SYMBOL && !token.isSymbol('(')) {
      return symbol();
    }
    return withSuffixes(operand(table));
  }

  /** Reads a punctuation character, or an operator, which the lexer splits into characters. */
  private Term symbol() {
    return Term.of(Term.Kind.SYMBOL, tokens.adjacent(token -> token.isSymbolIn("+-*/<>=~!@#%^&|")));
  }

  private Term qualifiedOperator() {
    tokens.next();
    tokens.expect('(');
    if (tokens.accept(SystemRelations.PG_CATALOG)) {
      tokens.expect('.');
    }
    Term operator = symbol();
    tokens.expect(')');
    return operator;
  }

  private Term operand(boolean table) {
    Token token = tokens.peek();
    if (token.isSymbol('(')) {
      List<Term> inner = enclosed('(', ')', table);
      return inner.size() == 1 && !table && inner.getFirst().kind() == Term.Kind.EXPRESSION
          ? parenthesized(inner.getFirst())
          : Term.expression("(" + Term.join(inner) + ")", SelectLists.labelOf(inner));
    }
    if (tokens.accept("CASE")) {
      List<Term> branches = sequence(next -> next.isWord("END"), false);
      tokens.expect("END");
      return Term.expression("CASE " + Term.join(branches) + " END", "case");
    }
    if (tokens.peek(1).isSymbol('(') && tokens.accept("CAST")) {
      return cast();
    }
    return switch (token.kind()) {
      case WORD, QUOTED_NAME -> nameOrCall(table);
      case STRING -> Term.string(tokens.next().value());
      case PARAMETER -> Term.of(Term.Kind.PARAMETER, tokens.next().text());
      default -> Term.of(Term.Kind.EXPRESSION, tokens.next().text());
    };
  }

  private static Term parenthesized(Term term) {
    return new Term(
        term.kind(), "(" + term.sql() + ")", term.label(), term.printed(), term.value());
  }

  private Term cast() {
    tokens.expect('(');
    List<Term> terms = sequence(next -> next.isWord("AS"), false);
    tokens.expect("AS");
    Term value =
        terms.size() == 1
            ? terms.getFirst()
            : Term.of(Term.Kind.EXPRESSION, "(" + Term.join(terms) + ")");
    Term cast = Casts.read(value, tokens);
    tokens.expect(')');
    return cast;
  }

  private Term nameOrCall(boolean table) {
    Token first = tokens.peek();
    List<String> written = tokens.foldedLevels();
    boolean word = written.size() == 1 && first.kind() == Token.Kind.WORD;
    String last = written.getLast();
    if (tokens.peek().isSymbol('(')) {
      List<String> function = SystemRelations.withoutSchema(written);
      List<Term> arguments = enclosed('(', ')', false);
      return function.size() == 1
          ? Calls.translate(last, arguments, table)
          : Term.expression(
              SystemRelations.dotted(function) + "(" + Term.join(arguments) + ")", last);
    }
    String name = SystemRelations.engineName(written);
    if (tokens.peek(1).isSymbol('*') && tokens.accept('.')) {
      tokens.next();
      return Term.name(name + ".*", last);
    }
    if (word && Calls.WITHOUT_PARENTHESES.contains(last)) {
      return Calls.translate(last, List.of(), table);
    }
    if (word) {
      return UNNAMED_VALUES.contains(last)
          ? Term.of(Term.Kind.EXPRESSION, last)
          : Term.column(last, last);
    }
    return Term.column(name, last);
  }

  private Term withSuffixes(Term operand) {
    Term term = operand;
    for (int suffixes = 0; ; suffixes++) {
      requireDepth(depth + suffixes);
      Token token = tokens.peek();
      if (tokens.peek(1).isSymbol(':') && tokens.accept(':')) {
        tokens.next();
        term = Casts.read(term, tokens);
      } else if (token.isSymbol('[')) {
        term = subscript(term, enclosed('[', ']', false));
      } else if (tokens.peek(1).isName() && tokens.accept('.')) {
        String field = tokens.foldedName();
        term = Term.expression(term.sql() + "." + SqlText.name(field), field);
      } else if ((token.isWord("OVER") || token.isWord("FILTER")) && tokens.peek(1).isSymbol('(')) {
        String clause = tokens.foldedName() + " (" + Term.join(enclosed('(', ')', false)) + ")";
        term = Term.expression(term.sql() + " " + clause, term.label());
      } else if (tokens.accept("COLLATE")) {
        String collation = tokens.foldedLevels().getLast();
        if (!NEUTRAL_COLLATIONS.contains(collation)) {
          term = Term.expression(term.sql() + " COLLATE " + SqlText.name(collation), term.label());
        }
      } else {
        return term;
      }
    }
  }

  private static Term subscript(Term array, List<Term> index) {
    String bounds =
        Term.split(index, ":").stream()
            .map(Term::join)
            .map(bound -> array.isVector() && !bound.isEmpty() ? "(" + bound + ") + 1" : bound)
            .collect(Collectors.joining(" : "));
    return Term.expression(array.sql() + "[" + bounds + "]", array.label());
  }

  private List<Term> enclosed(char open, char close, boolean inFrom) {
    tokens.expect(open);
    List<Term> terms = sequence(token -> token.isSymbol(close), inFrom);
    tokens.expect(close);
    return terms;
  }
}
