package dev.weir.contracts.script;

import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Splits a SQL script into statements at semicolons. Stateless. */
public final class SqlScript {

  /**
   * One statement of a script.
   *
   * @param sql statement text without the semicolon and without leading or trailing comments
   * @param offset start of the statement in the script, in UTF-16 units
   */
  public record Statement(String sql, int offset) {
    /**
     * Returns whether the statement is USE CLUSTER or SET cluster. Uses only the lexer, because the
     * CLI's class path lacks the parser's libraries.
     */
    public boolean selectsCluster() {
      SqlLexer lexer = new SqlLexer(sql);
      Token first = lexer.next();
      return (first.isWord("USE") || first.isWord("SET")) && lexer.next().isWord("CLUSTER");
    }
  }

  private SqlScript() {}

  /** Returns whether a statement begins or ends a transaction, or concerns temporary tables. */
  public static boolean needsSession(String sql) {
    Token first = new SqlLexer(sql).next();
    return Stream.of("BEGIN", "START", "ROLLBACK", "ABORT", "DISCARD").anyMatch(first::isWord)
        || commits(sql)
        || createsTemporaryTable(sql);
  }

  /** Returns whether a statement is COMMIT or END. */
  public static boolean commits(String sql) {
    Token first = new SqlLexer(sql).next();
    return first.isWord("COMMIT") || first.isWord("END");
  }

  /** Returns whether a statement is CREATE TEMPORARY TABLE, in any spelling. */
  public static boolean createsTemporaryTable(String sql) {
    SqlLexer lexer = new SqlLexer(sql);
    if (!lexer.next().isWord("CREATE")) {
      return false;
    }
    Token token = lexer.next();
    while (Stream.of("OR", "REPLACE", "LOCAL", "GLOBAL").anyMatch(token::isWord)) {
      token = lexer.next();
    }
    return token.isWord("TEMP") || token.isWord("TEMPORARY");
  }

  /** Returns whether a semicolon ends the script's last statement, or the script has none. */
  public static boolean isComplete(String script) {
    SqlLexer lexer = new SqlLexer(script);
    boolean complete = true;
    for (Token token = lexer.next(); token.kind() != Kind.END; token = lexer.next()) {
      complete = token.isSymbol(';');
    }
    return complete;
  }

  /**
   * Returns the script's statements in order; empty if the script has only comments.
   *
   * @throws WeirException SYNTAX_ERROR for an unterminated string, quoted identifier or comment
   */
  public static List<Statement> split(String script) {
    StatementSource text = new StatementSource(script);
    SqlLexer lexer = new SqlLexer(script);
    List<Statement> statements = new ArrayList<>();
    int start = -1;
    int end = -1;
    Token token;
    do {
      token = text.validate(lexer.next());
      boolean separates = token.kind() == Kind.END || token.isSymbol(';');
      if (!separates) {
        start = start < 0 ? token.start() : start;
        end = token.end();
      } else if (start >= 0) {
        statements.add(new Statement(script.substring(start, end), start));
        start = -1;
      }
    } while (token.kind() != Kind.END);
    return statements;
  }
}
