package dev.weir.contracts.script;

import dev.weir.contracts.error.WeirException;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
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
     * Returns whether the statement is USE or SET cluster. Uses only the lexer, because the CLI's
     * class path lacks the parser's libraries.
     */
    public boolean changesSession() {
      SqlLexer lexer = new SqlLexer(sql);
      Token first = lexer.next();
      return first.isWord("USE") || (first.isWord("SET") && lexer.next().isWord("CLUSTER"));
    }
  }

  private SqlScript() {}

  /**
   * Returns whether a statement begins or ends a transaction, or concerns temporary tables or
   * prepared statements.
   */
  public static boolean needsSession(String sql) {
    Token first = new SqlLexer(sql).next();
    return Stream.of("BEGIN", "START", "ROLLBACK", "ABORT", "DISCARD").anyMatch(first::isWord)
        || commits(sql)
        || usesPreparedStatement(sql)
        || createsTemporaryTable(sql);
  }

  /** Returns whether a statement is PREPARE, EXECUTE or DEALLOCATE. */
  public static boolean usesPreparedStatement(String sql) {
    return new SqlLexer(sql).next().isWordIn(List.of("PREPARE", "EXECUTE", "DEALLOCATE"));
  }

  /** Returns whether a statement is COMMIT or END. */
  public static boolean commits(String sql) {
    Token first = new SqlLexer(sql).next();
    return first.isWord("COMMIT") || first.isWord("END");
  }

  /** Returns whether a statement is CREATE TEMPORARY TABLE or SELECT INTO TEMPORARY. */
  public static boolean createsTemporaryTable(String sql) {
    SqlLexer lexer = new SqlLexer(sql);
    if (!lexer.next().isWord("CREATE")) {
      Token main = MainKeyword.of(sql);
      if (!main.isWord("INTO")) {
        return false;
      }
      lexer = new SqlLexer(sql.substring(main.end()));
    }
    Token token = lexer.next();
    while (Stream.of("OR", "REPLACE", "LOCAL", "GLOBAL").anyMatch(token::isWord)) {
      token = lexer.next();
    }
    return token.isWord("TEMP") || token.isWord("TEMPORARY");
  }

  /** Returns whether a semicolon ends the script's last statement, or the script has none. */
  public static boolean isComplete(String script) {
    return SqlLexer.stream(script)
        .map(token -> token.isSymbol(';'))
        .reduce(true, (a, last) -> last);
  }

  /**
   * Returns the script's statements in order; empty if the script has only comments.
   *
   * @throws WeirException SYNTAX_ERROR for an unterminated string, quoted identifier or comment
   */
  public static List<Statement> split(String script) {
    TokenCursor tokens = new TokenCursor(script);
    List<Statement> statements = new ArrayList<>();
    try {
      while (tokens.hasNext()) {
        if (!tokens.accept(';')) {
          int start = tokens.peek().start();
          while (!tokens.atEnd()) {
            tokens.next();
          }
          statements.add(new Statement(tokens.textFrom(start), start));
        }
      }
    } catch (SqlSyntaxException e) {
      throw new StatementSource(script).syntaxError(e);
    }
    return statements;
  }
}
