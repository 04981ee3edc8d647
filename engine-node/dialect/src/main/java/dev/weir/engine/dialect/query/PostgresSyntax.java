package dev.weir.engine.dialect.query;

import dev.weir.sql.EditedText;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prepares PostgreSQL's SQL for DuckDB's parser. It folds unquoted names, and replaces syntax that
 * the parser rejects, discards or gives another precedence with markers that survive in the tree.
 */
public final class PostgresSyntax {
  static final String SIMILAR = "like/*similar*/";
  static final String SYMMETRIC = "between/*symmetric*/";
  static final String ANY = "pg_any_of";
  static final String ALL = "pg_all_of";
  static final String OVERLAPS = "pg_op_overlaps";

  static final String JSON_MEMBER = "~>";
  static final String JSON_MEMBER_TEXT = "~>>";
  static final String JSON_PATH = "~>>>";
  static final String JSON_PATH_TEXT = "~>>>>";
  static final String JSON_HAS = "~>@";
  static final String JSON_HAS_ANY = "~>|";
  static final String JSON_HAS_ALL = "~>&";
  static final String XOR = "~<>";

  /** The prefix of a type with a precision or, for an interval, with fields. */
  static final String MODIFIED_TYPE = "pg_modified_";

  private static final List<Map.Entry<String, String>> OPERATORS =
      List.of(
          Map.entry("->>", JSON_MEMBER_TEXT),
          Map.entry("->", JSON_MEMBER),
          Map.entry("#>>", JSON_PATH_TEXT),
          Map.entry("#>", JSON_PATH),
          Map.entry("#", XOR),
          Map.entry("<->", "<->"));

  private static final Set<String> FIELDS =
      Set.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
  private static final Set<String> TIME_TYPES =
      Set.of("TIME", "TIMETZ", "TIMESTAMP", "TIMESTAMPTZ");
  private static final Set<String> QUANTIFIERS = Set.of("ANY", "SOME", "ALL");

  private static final Pattern ESCAPE =
      Pattern.compile("(?s)\\\\(?:u(\\p{XDigit}{4})|U(00(?:0\\p{XDigit}|10)\\p{XDigit}{4})|.)");

  private final String sql;
  private final TokenSpan tokens;
  private final List<Edit> edits = new ArrayList<>();

  /** The index of the opening parenthesis for each closing one that precedes OVERLAPS. */
  private final Map<Integer, Integer> periods = new HashMap<>();

  private PostgresSyntax(String sql) {
    this.sql = sql;
    this.tokens = TokenSpan.of(sql);
  }

  /** Accepts malformed SQL, which the parser then reports. */
  static String normalize(String sql) {
    PostgresSyntax syntax =
        new PostgresSyntax(
            EditedText.replaceTokens(
                sql,
                token -> token.kind() == Token.Kind.WORD ? fold(token) : decodeUnicode(token)));
    int index = 0;
    while (index < syntax.tokens.size()) {
      index = syntax.read(index);
    }
    return syntax.apply();
  }

  /** In UTF-8, PostgreSQL folds only ASCII letters. */
  private static String fold(Token word) {
    char[] characters = word.text().toCharArray();
    for (int i = 0; i < characters.length; i++) {
      characters[i] = characters[i] < 0x80 ? Character.toLowerCase(characters[i]) : characters[i];
    }
    return new String(characters);
  }

  /** DuckDB drops the backslash of a Unicode escape. Returns null for a token without escapes. */
  public static @Nullable String decodeUnicode(Token token) {
    if (token.kind() != Token.Kind.STRING || !token.text().regionMatches(true, 0, "e'", 0, 2)) {
      return null;
    }
    return ESCAPE
        .matcher(token.text())
        .replaceAll(
            escape -> {
              String digits = escape.group(escape.group(1) == null ? 2 : 1);
              if (digits == null) {
                return "$0";
              }
              int code = Integer.parseInt(digits, 16);
              // A quote or backslash must stay escaped.
              return code < 0x80 ? "\\\\%03o".formatted(code) : Character.toString(code);
            });
  }

  /** Edits overlap only in invalid SQL. */
  private String apply() {
    edits.sort(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end));
    for (int i = 1; i < edits.size(); i++) {
      if (edits.get(i).start() < edits.get(i - 1).end()) {
        return sql;
      }
    }
    return EditedText.of(sql, edits).text();
  }

  /** Returns the index of the next token to read. */
  private int read(int i) {
    Token token = tokens.get(i);
    if (token.isSymbol('(')
        && tokens.closing(i) > 0
        && tokens.is(tokens.closing(i) + 1, "OVERLAPS")) {
      periods.put(tokens.closing(i), i);
    } else if (token.isSymbol('[')
        && tokens.closing(i) > 0
        && tokens.is(tokens.closing(i) + 1, "[")) {
      requireNoSlice(i);
      requireNoSlice(tokens.closing(i) + 1);
    } else if (token.isSymbolIn("-#<")) {
      return operator(i);
    } else if (token.kind() == Token.Kind.PARAMETER && token.length() == 1) {
      return existence(i);
    } else if (tokens.is(i, "NOT", "SIMILAR", "TO")) {
      return replace(i, i + 3, "not " + SIMILAR);
    } else if (tokens.is(i, "SIMILAR", "TO")) {
      return replace(i, i + 2, SIMILAR);
    } else if (tokens.is(i, "BETWEEN", "SYMMETRIC")) {
      return replace(i, i + 2, SYMMETRIC);
    } else if (tokens.is(i, "BETWEEN", "ASYMMETRIC")) {
      return replace(i, i + 2, "between");
    } else if (token.isWordIn(QUANTIFIERS) && followsMatch(i) && tokens.closing(i + 1) > 0) {
      quantifier(i);
    } else if (token.isWord("OVERLAPS") && periods.containsKey(i - 1)) {
      return overlaps(i, periods.get(i - 1));
    } else if (token.isWord("INTERVAL")) {
      return interval(i);
    } else if (token.isWordIn(TIME_TYPES) && hasPrecision(i + 1)) {
      boolean with = tokens.is(i + 4, "WITH", "TIME", "ZONE");
      int end = with || tokens.is(i + 4, "WITHOUT", "TIME", "ZONE") ? i + 7 : i + 4;
      String type =
          MODIFIED_TYPE + token.text() + (with ? "tz" : "") + tokens.slice(i + 1, i + 4).compact();
      return tokens.at(end).kind() == Token.Kind.STRING
          ? replace(i, end + 1, cast(tokens.get(end), type))
          : replace(i, end, type);
    }
    return i + 1;
  }

  /**
   * The tree does not distinguish {@code a[1:2][1]}, with two dimensions, from {@code (a[1:2])[1]}.
   */
  private void requireNoSlice(int open) {
    TokenSpan bounds = tokens.inside(open);
    if (bounds.find(i -> bounds.is(i, ":") && !bounds.is(i - 1, ":") && !bounds.is(i + 1, ":"))
        < bounds.size()) {
      throw Translation.unsupported(
          "a slice of several dimensions",
          "Select single elements, or slice only the first dimension.");
    }
  }

  private int operator(int i) {
    for (Map.Entry<String, String> operator : OPERATORS) {
      if (sql.startsWith(operator.getKey(), tokens.get(i).start())) {
        if (operator.getValue().equals(XOR)) {
          requireNoBitOperator(i + 1);
        }
        return replace(i, i + operator.getKey().length(), " " + operator.getValue() + " ");
      }
    }
    return i + 1;
  }

  /** DuckDB would apply a bitwise operator before the {@code #} to its left. */
  private void requireNoBitOperator(int first) {
    for (int i = first; i < tokens.size(); i = Math.max(i + 1, tokens.closing(i) + 1)) {
      Token token = tokens.get(i);
      if (token.isSymbolIn("&|") || tokens.is(i, "<", "<") || tokens.is(i, ">", ">")) {
        throw Translation.unsupported(
            "# before another bitwise operator", "Add parentheses, as in (a # b) & c.");
      }
      boolean keyword =
          token.kind() == Token.Kind.WORD && !tokens.get(i - 1).isSymbolIn("#+-*/%^~@.:");
      if (keyword || token.isSymbolIn(",;)]=<>#")) {
        return;
      }
    }
  }

  /** A question mark is an operator where the next token could not follow a parameter. */
  public static boolean isExistence(TokenSpan tokens, int i) {
    boolean several = testsSeveral(tokens, i);
    Token operand = tokens.at(several ? i + 2 : i + 1);
    return operand.kind() == Token.Kind.STRING
        || (operand.kind() == Token.Kind.PARAMETER && operand.length() > 1)
        || (several ? operand.isWord("ARRAY") : operand.isSymbol('('));
  }

  private static boolean testsSeveral(TokenSpan tokens, int i) {
    return tokens.at(i + 1).isSymbolIn("|&") && tokens.get(i + 1).start() == tokens.get(i).end();
  }

  private int existence(int i) {
    boolean several = testsSeveral(tokens, i);
    String marker = !several ? JSON_HAS : tokens.is(i + 1, "|") ? JSON_HAS_ANY : JSON_HAS_ALL;
    return isExistence(tokens, i) ? replace(i, several ? i + 2 : i + 1, " " + marker + " ") : i + 1;
  }

  private boolean followsMatch(int i) {
    return tokens.is(i - 1, "LIKE")
        || tokens.is(i - 1, "ILIKE")
        || tokens.is(i - 1, "~")
        || tokens.is(i - 2, "~", "*");
  }

  private void quantifier(int i) {
    String marker = tokens.is(i, "ALL") ? ALL : ANY;
    boolean subquery = tokens.startsQuery(i + 2);
    edits.add(new Edit(tokens.get(i), subquery ? marker + "(array" : marker));
    if (subquery) {
      int end = tokens.get(tokens.closing(i + 1)).end();
      edits.add(new Edit(end, end, ")"));
    }
  }

  private int overlaps(int i, int open) {
    int second = tokens.is(i + 1, "ROW") ? i + 2 : i + 1;
    if (!tokens.is(second, "(") || tokens.inside(open).splitAtCommas().size() != 2) {
      return i + 1;
    }
    replace(tokens.is(open - 1, "ROW") ? open - 1 : open, open + 1, " " + OVERLAPS + "(");
    return replace(i - 1, second + 1, ", ");
  }

  /** Reads {@code INTERVAL [(p)] ['text'] [field [TO field]] [(p)]}. */
  private int interval(int i) {
    int next = hasPrecision(i + 1) ? i + 4 : i + 1;
    String precision = next > i + 1 ? tokens.get(i + 2).text() : "6";
    Token literal = tokens.at(next);
    boolean typedLiteral = literal.kind() == Token.Kind.STRING;
    boolean modified = next > i + 1;
    next += typedLiteral ? 1 : 0;
    String first = "second";
    String last = first;
    if (tokens.at(next).isWordIn(FIELDS)) {
      modified = true;
      first = tokens.get(next).text();
      next += tokens.is(next + 1, "TO") && tokens.at(next + 2).isWordIn(FIELDS) ? 3 : 1;
      last = tokens.get(next - 1).text();
      if (last.equals("second") && hasPrecision(next)) {
        precision = tokens.get(next + 1).text();
        next += 3;
      }
    }
    if (!modified || !(typedLiteral || tokens.is(i - 1, ":") || tokens.is(i - 1, "AS"))) {
      return i + 1;
    }
    String type = MODIFIED_TYPE + "interval(" + precision + ",'" + first + "','" + last + "')";
    return replace(i, next, typedLiteral ? cast(literal, type) : type);
  }

  private boolean hasPrecision(int open) {
    return tokens.is(open, "(")
        && tokens.at(open + 1).text().matches("\\d")
        && tokens.is(open + 2, ")");
  }

  private static String cast(Token literal, String type) {
    return "cast(" + literal.text() + " as " + type + ")";
  }

  private int replace(int from, int to, String replacement) {
    edits.add(new Edit(tokens.get(from).start(), tokens.get(to - 1).end(), replacement));
    return to;
  }
}
