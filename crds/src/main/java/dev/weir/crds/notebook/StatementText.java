package dev.weir.crds.notebook;

import dev.weir.sql.EditedText;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the parameters, table references and WITH names in the text of a statement. */
final class StatementText {

  /**
   * Words that can follow a table without being its alias, in addition to {@link #AFTER_TABLES}.
   */
  private static final Pattern NO_ALIAS =
      Pattern.compile(
          "(?i)[(),.;]|JOIN|ON|USING|LEFT|RIGHT|FULL|INNER|CROSS|NATURAL|ASOF|POSITIONAL|SEMI|ANTI"
              + "|PIVOT|UNPIVOT|TABLESAMPLE|FETCH");

  private static final Set<String> BEFORE_TABLES = Set.of("FROM", "JOIN");
  private static final Set<String> AFTER_TABLES =
      Set.of(
          "SELECT",
          "WHERE",
          "GROUP",
          "ORDER",
          "HAVING",
          "WINDOW",
          "QUALIFY",
          "LIMIT",
          "OFFSET",
          "UNION",
          "EXCEPT",
          "INTERSECT",
          "SET",
          "VALUES",
          "RETURNING");

  /** An unqualified table name in the statement that does not refer to a CTE. */
  private record Reference(String name, Token token, boolean aliased) {}

  /** The scanner's position within a WITH clause. */
  private enum With {
    NONE,
    BEFORE_NAME,
    BEFORE_AS,
    BEFORE_BODY,
    AFTER_BODY
  }

  /** The scope of the whole statement, or of one pair of parentheses. */
  private static final class Scope {
    final Set<String> names = new HashSet<>();
    With with = With.NONE;
    boolean recursive;
    String pending = "";

    /** Whether the scanner is in a FROM list, where a comma is followed by a table. */
    boolean inFromList;
  }

  private final List<Reference> references = new ArrayList<>();
  private final Set<String> defined = new HashSet<>();
  private final Deque<Scope> outer = new ArrayDeque<>();
  private final boolean joinsWithUsing;
  private Scope scope = new Scope();
  private boolean recursive;

  /** Whether the next token is expected to be a table. */
  private boolean next;

  private StatementText(String sql) {
    Token keyword = MainKeyword.of(sql);
    joinsWithUsing = keyword.isWord("MERGE") || keyword.isWord("DELETE");
    TokenSpan tokens = TokenSpan.of(sql);
    for (int i = 0; i < tokens.size(); i++) {
      followWith(tokens.get(i));
      scanToken(tokens.get(i), i + 1 < tokens.size() ? tokens.get(i + 1).text() : ";");
    }
  }

  /**
   * Returns the unqualified table names that a statement reads, in lower case, excluding names that
   * WITH defines.
   */
  static List<String> tables(String sql) {
    return new StatementText(sql).references.stream().map(Reference::name).distinct().toList();
  }

  /** Returns the names that the statement's WITH clauses define, in lower case. */
  static Set<String> defined(String sql) {
    return new StatementText(sql).defined;
  }

  /** Returns whether a statement contains WITH RECURSIVE. */
  static boolean isRecursive(String sql) {
    return new StatementText(sql).recursive;
  }

  /**
   * Replaces references to the keys of {@code names} with the mapped names, keeping the old name as
   * the alias.
   */
  static String redirect(String sql, Map<String, String> names) {
    List<EditedText.Edit> edits = new ArrayList<>();
    for (Reference reference : new StatementText(sql).references) {
      String name = names.get(reference.name());
      Token token = reference.token();
      if (name != null) {
        String alias = reference.aliased() ? "" : " AS " + token.text();
        edits.add(new EditedText.Edit(token, SqlText.name(name) + alias));
      }
    }
    return EditedText.of(sql, edits).text();
  }

  private void followWith(Token token) {
    String upper = token.text().toUpperCase(Locale.ROOT);
    scope.with =
        switch (scope.with) {
          case NONE -> upper.equals("WITH") ? With.BEFORE_NAME : With.NONE;
          case BEFORE_NAME -> {
            scope.recursive |= upper.equals("RECURSIVE");
            recursive |= scope.recursive;
            scope.pending = name(token);
            yield upper.equals("RECURSIVE") ? With.BEFORE_NAME : With.BEFORE_AS;
          }
          case BEFORE_AS ->
              switch (upper) {
                case "AS" -> With.BEFORE_BODY;
                case "(", "USING", "KEY" -> With.BEFORE_AS;
                default -> With.NONE;
              };
          case BEFORE_BODY ->
              switch (upper) {
                case "(" -> With.AFTER_BODY;
                case "NOT", "MATERIALIZED" -> With.BEFORE_BODY;
                default -> With.NONE;
              };
          case AFTER_BODY -> {
            scope.names.add(scope.pending);
            yield upper.equals(",") ? With.BEFORE_NAME : With.NONE;
          }
        };
    if (scope.with == With.AFTER_BODY) {
      defined.add(scope.pending);
      if (scope.recursive) {
        scope.names.add(scope.pending); // Only a recursive CTE is visible in its own body.
      }
    }
  }

  private void scanToken(Token token, String following) {
    String upper = token.text().toUpperCase(Locale.ROOT);
    boolean table = next;
    next = false;
    if (upper.equals("(")) {
      outer.push(scope);
      scope = new Scope();
      scope.inFromList = table;
      next = table;
    } else if (upper.equals(")")) {
      scope = outer.isEmpty() ? scope : outer.pop();
    } else if (upper.equals(",")) {
      next = scope.inFromList;
    } else if (BEFORE_TABLES.contains(upper) || isUsingTable(upper, following)) {
      scope.inFromList = true;
      next = true;
    } else if (AFTER_TABLES.contains(upper) || scope.with == With.BEFORE_NAME) {
      scope.inFromList = false;
    } else if (table && token.isName() && !following.equals(".") && !following.equals("(")) {
      String name = name(token);
      if (!scope.names.contains(name)
          && outer.stream().noneMatch(each -> each.names.contains(name))) {
        boolean aliased =
            !NO_ALIAS.matcher(following).matches()
                && !AFTER_TABLES.contains(following.toUpperCase(Locale.ROOT));
        references.add(new Reference(name, token, aliased));
      }
    }
  }

  /** Returns whether a token is the USING of a MERGE or DELETE, which a table follows. */
  private boolean isUsingTable(String upper, String following) {
    return upper.equals("USING") && joinsWithUsing && outer.isEmpty() && !following.equals("(");
  }

  private static String name(Token token) {
    return (token.isName() ? token.value() : token.text()).toLowerCase(Locale.ROOT);
  }

  /** Returns the statement on one line, without comments or a trailing semicolon. */
  static String inOneLine(String sql) {
    StringBuilder line = new StringBuilder();
    int end = 0;
    int length = 0;
    for (Token token : SqlLexer.tokenizeWithComments(sql)) {
      boolean comment = token.kind() == Token.Kind.COMMENT;
      line.append(token.start() > end ? " " : "").append(comment ? " " : token.text());
      end = token.end();
      length = comment || token.isSymbol(';') ? length : line.length();
    }
    return line.substring(0, length).strip();
  }

  /**
   * Prepends common table expressions to a statement.
   *
   * @param definitions comma-separated {@code name AS (statement)} clauses
   */
  static String withTables(String sql, String definitions) {
    TokenSpan head = TokenSpan.of(sql, 0, 2);
    boolean with = head.is(0, "WITH");
    int at = with ? head.get(head.is(1, "RECURSIVE") ? 1 : 0).end() : head.at(0).start();
    String inserted = with ? " " + definitions + "," : "WITH " + definitions + " ";
    return EditedText.of(sql, List.of(new EditedText.Edit(at, at, inserted))).text();
  }
}
