package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the text edits that replace a table name in a query and remove its AT clause. Stateless.
 */
final class ReferenceEdits {
  /**
   * The most tokens to scan for a dotted table name and its AT clause; longer references are
   * rejected.
   */
  private static final int TOKENS_MAX = 200;

  private ReferenceEdits() {}

  /**
   * Returns the edits for one table reference.
   *
   * @param text the query that the reference's offsets refer to
   * @param replacement the fully qualified name to substitute
   */
  static List<Edit> of(String text, TableReference reference, String replacement) {
    if (reference.start() < 0) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this statement form cannot refer to " + String.join(".", reference.path()),
          "Replace the name with a subquery: (SELECT * FROM name).");
    }
    TokenSpan tokens = TokenSpan.of(text, reference.start(), TOKENS_MAX);
    // An alias can also precede the name, as in "a: city".
    int first = tokens.is(1, ":") ? 2 : 0;
    int last = first + 2 * reference.path().size() - 2;
    if (tokens.size() <= last) {
      throw new IllegalStateException("no table name at offset " + reference.start());
    }
    if (reference.isMacro()
        && !reference.isType()
        && !(tokens.at(last).isNamed(MacroNames.shown(reference.path().getLast()))
            && tokens.is(last + 1, "("))) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a macro cannot be called as a method here",
          "Write name(arguments).");
    }
    List<Edit> edits = new ArrayList<>();
    boolean pinned = reference.atUnit() != null;
    String alias =
        pinned && reference.alias().isEmpty()
            ? " AS " + SqlText.name(reference.path().getLast())
            : "";
    edits.add(new Edit(tokens.get(first).start(), tokens.get(last).end(), replacement));
    if (pinned) {
      // The clause is the reference's last AT outside parentheses. The alias, if any, precedes it.
      int end = reference.start() + reference.length();
      int at =
          tokens
              .topLevel()
              .filter(i -> i > last && tokens.get(i).start() < end && tokens.is(i, "AT", "("))
              .filter(i -> tokens.closing(i + 1) >= 0)
              .max()
              .orElseThrow(ReferenceEdits::tooLong);
      edits.add(new Edit(tokens.get(at).start(), tokens.get(tokens.closing(at + 1)).end(), alias));
    }
    return edits;
  }

  /**
   * Returns the edits that give an alias to each column that is a call of a macro. DuckDB would
   * name it after the qualified call, which includes an internal database.
   *
   * @param table false if the statement is the body of a scalar macro, which cannot have an alias
   */
  static List<Edit> ofMacroColumns(ParsedStatement statement, boolean table) {
    TokenSpan tokens = TokenSpan.of(statement.text().text());
    List<Edit> edits = new ArrayList<>();
    statement
        .tables()
        .forEach(
            (node, call) -> {
              if (call.isMacro()
                  && call.start() >= 0
                  && node.alias().isEmpty()
                  && node.parent() instanceof Query.Select select
                  && (table || select.parent() != null)
                  && select.items().stream().anyMatch(item -> item == node)) {
                int end = call.start() + call.length();
                String written = statement.text().text().substring(call.start(), end);
                int after = endOfParentheses(tokens, call.start(), end);
                edits.add(new Edit(after, after, " AS " + SqlText.name(written)));
              }
            });
    // The tree repeats some expressions, such as the operand of a simple CASE.
    return edits.stream().distinct().toList();
  }

  /** Returns the end of a select item, including any parentheses around it. */
  private static int endOfParentheses(TokenSpan tokens, int start, int end) {
    int first = (int) tokens.stream().takeWhile(token -> token.start() < start).count();
    int open = first;
    while (tokens.is(open - 1, "(")) {
      open--;
    }
    return open == first ? end : tokens.get(tokens.closing(open)).end();
  }

  private static WeirException tooLong() {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "the AT clause is too long",
        "Write AT (VERSION => snapshot id) or AT (TIMESTAMP => '…') after the table name.");
  }
}
