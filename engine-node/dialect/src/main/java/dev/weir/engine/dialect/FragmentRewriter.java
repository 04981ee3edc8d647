package dev.weir.engine.dialect;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.Sources;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.WriteCommand;
import dev.weir.engine.dialect.query.PostgresRewriter;
import dev.weir.engine.dialect.query.Translation;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the queries, clauses and expressions of one command. DuckDB parses only whole queries,
 * so a WITH clause or a list of tables is completed to a query, and cut out of the result.
 */
final class FragmentRewriter {
  private static final List<String> CONSTANTS = List.of("DEFAULT", "NULL", "TRUE", "FALSE");
  private static final List<String> QUERY_KEYWORDS = List.of("SELECT", "WITH", "FROM", "TABLE");

  /** The tokens of {@code table.column}, and one more to find that they end the fragment. */
  private static final int HEAD_TOKENS = 4;

  private final PostgresRewriter rewriter;
  private final Command command;
  private final Sources sources;

  FragmentRewriter(PostgresRewriter rewriter, Command command) {
    this.rewriter =
        command instanceof MacroCommand.CreateMacro macro
            ? rewriter.inMacro(macro.signature().names())
            : rewriter;
    this.command =
        command instanceof DataCommand.Returning returning ? returning.change() : command;
    this.sources = command.descriptor().execution().sources();
  }

  /** Returns whether the command stores its fragments, as opposed to only evaluating them. */
  boolean isStored() {
    return !(command instanceof WriteCommand || command instanceof ShowCommand);
  }

  /**
   * Returns the fragment in DuckDB's dialect; the same text if it has the same meaning there.
   *
   * @param offset the fragment's start in the command
   */
  String rewrite(String text, int offset) {
    TokenSpan head = TokenSpan.of(text, 0, HEAD_TOKENS);
    try {
      if (sources.with() != null && sources.with().clause().offset() == offset) {
        String query = rewriter.rewriteQuery(text + " SELECT 1");
        return query.substring(0, MainKeyword.of(query).start()).strip();
      }
      if (sources.from() != null && sources.from().offset() == offset) {
        return tablesOf(rewriter.rewriteQuery("SELECT 1 FROM " + text));
      }
      if (sources.returned() != null && sources.returned().offset() == offset) {
        requireNoJoinedStar(text);
        return listOf(rewriter.rewriteQuery("SELECT " + text + " FROM weir_rows"));
      }
      if (isAtom(head) && !(isStored() && AssignmentCasts.isScientific(text))) {
        return text;
      }
      if (command instanceof DataCommand.Insert insert && insert.query().offset() == offset) {
        return isLiteralRows(text) ? text : rewriter.rewriteSource(text);
      }
      String rewritten =
          isQuery(head, offset) ? rewriter.rewriteQuery(text) : rewriter.rewriteExpression(text);
      return isStored() && isSame(text, rewritten) ? text : rewritten;
    } catch (WeirException refusal) {
      // Its position would refer to the fragment.
      throw new WeirException(
          refusal.code(), String.valueOf(refusal.getMessage()), refusal.hint(), refusal);
    }
  }

  /** In PostgreSQL, the star also stands for the columns of the joined tables. */
  private void requireNoJoinedStar(String list) {
    if (sources.from() != null
        && TokenSpan.of(list).splitAtCommas().stream().anyMatch(item -> item.is(0, "*"))) {
      throw Translation.unsupported(
          "RETURNING * with FROM or USING", "Name the changed table, as in RETURNING t.*.");
    }
  }

  /** Writes treat these values specially, so they must not gain parentheses. */
  private static boolean isAtom(TokenSpan head) {
    Token first = head.getFirst();
    return switch (head.size()) {
      case 1 -> !first.isName() || first.isWordIn(CONSTANTS);
      case 2 -> head.is(0, "DEFAULT", "VALUES");
      case 3 -> first.isName() && head.is(1, ".");
      default -> false;
    };
  }

  /** Spares the most common INSERT, which can have a million tokens, from a syntax tree. */
  private static boolean isLiteralRows(String text) {
    TokenCursor tokens = new TokenCursor(text);
    boolean literal = tokens.accept("VALUES");
    while (literal && tokens.hasNext()) {
      boolean startsValue = tokens.previous().isSymbolIn("(,");
      Token token = tokens.next();
      literal =
          token.isName()
              ? token.isWordIn(CONSTANTS)
              : token.kind() != Token.Kind.SYMBOL
                  || (token.isSymbolIn("(,)") && tokens.depth() <= 1)
                  || (token.isSymbol('-') && startsValue);
    }
    return literal;
  }

  private boolean isQuery(TokenSpan head, int offset) {
    SqlSlice query = findQuery();
    return (query != null && query.offset() == offset) || head.getFirst().isWordIn(QUERY_KEYWORDS);
  }

  /** A parenthesized query and a scalar subquery have the same text, so the command decides. */
  private @Nullable SqlSlice findQuery() {
    return switch (command) {
      case TableCommand.CreateTableAs create -> create.query();
      case ExportCommand export -> export.query();
      case TableCommand.CreateView create -> create.query();
      case DynamicTableCommand.Create create -> create.query();
      case MacroCommand.CreateMacro create when create.signature().table() -> create.body();
      case ShowCommand.DescribeQuery describe -> describe.query();
      default -> null;
    };
  }

  private static String listOf(String query) {
    TokenSpan tokens = TokenSpan.of(query);
    int from = tokens.size() - 2;
    if (!tokens.is(0, "SELECT") || !tokens.is(from, "FROM")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this RETURNING list is not supported in PostgreSQL's dialect",
          "Return one value per row in each column.");
    }
    return query.substring(tokens.getFirst().end(), tokens.get(from).start());
  }

  private static String tablesOf(String query) {
    TokenSpan tokens = TokenSpan.of(query);
    int from = tokens.find(i -> tokens.is(i, "FROM"));
    if (!tokens.is(0, "SELECT") || from == tokens.size()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this list of tables is not supported in PostgreSQL's dialect",
          "Move it into a subquery.");
    }
    return tokens.from(from + 1).text();
  }

  /** Ignores only whitespace, the case of unquoted words and enclosing parentheses. */
  private static boolean isSame(String text, String rewritten) {
    TokenSpan before = unwrap(TokenSpan.of(text));
    TokenSpan after = unwrap(TokenSpan.of(rewritten));
    return before.size() == after.size()
        && IntStream.range(0, before.size())
            .allMatch(
                i ->
                    before.get(i).kind() == after.get(i).kind()
                        && before.get(i).folded().equals(after.get(i).folded()));
  }

  static TokenSpan unwrap(TokenSpan enclosed) {
    TokenSpan tokens = enclosed;
    while (tokens.is(0, "(") && tokens.closing(0) == tokens.size() - 1) {
      tokens = tokens.inside(0);
    }
    return tokens;
  }
}
