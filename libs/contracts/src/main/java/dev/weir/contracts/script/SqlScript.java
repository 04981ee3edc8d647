package dev.weir.contracts.script;

import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/** Splits a text of several statements at the semicolons between them. Stateless. */
public final class SqlScript {

  /**
   * One statement of a script.
   *
   * @param sql without its semicolon and the comments before and behind it
   * @param offset of its first UTF-16 unit in the script
   */
  public record Statement(String sql, int offset) {
    /**
     * Whether it is USE CLUSTER or SET cluster. Uses only the lexer: the CLI's class path lacks the
     * libraries of the parser.
     */
    public boolean selectsCluster() {
      SqlLexer lexer = new SqlLexer(sql);
      Token first = lexer.next();
      return (first.isWord("USE") || first.isWord("SET")) && lexer.next().isWord("CLUSTER");
    }
  }

  private SqlScript() {}

  /**
   * The statements in order; none when there are only comments.
   *
   * @throws WeirException SYNTAX_ERROR when a text, a quoted name or a comment is not closed
   */
  public static List<Statement> split(String script) {
    StatementText text = new StatementText(script);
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
