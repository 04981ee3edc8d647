package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.filter.Expansion;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.Collections;
import java.util.List;

/**
 * Finds the tokens of joins and common table expressions (CTEs), of which the syntax tree has only
 * some positions. Immutable.
 */
final class ClauseTokens {
  private final SourceText source;
  private final TokenSpan tokens;
  private final List<Integer> starts;

  /**
   * The definition of a CTE.
   *
   * @param header from its name to the keyword before the parenthesis
   */
  record Cte(TokenSpan header, TokenSpan body) {}

  ClauseTokens(String text) {
    this.source = new SourceText(text);
    this.tokens = TokenSpan.of(text);
    this.starts = tokens.stream().map(Token::start).toList();
  }

  /** Returns the tokens of a node. Those of a join exclude its left side. */
  TokenSpan of(Node node) {
    return tokens.slice(first(node), indexAt(node.origin().end()));
  }

  /** Returns the keywords before JOIN. */
  TokenSpan keywords(FromItem.Join join) {
    TokenSpan own = of(join);
    return own.slice(0, own.find(i -> own.is(i, "JOIN")));
  }

  /** Returns the expression after ON. */
  TokenSpan condition(FromItem.Join join) {
    return of(join).from(endOfRight(join) + 1);
  }

  TokenSpan side(FromItem.Join join, FromItem side) {
    if (side == join.right()) {
      return of(join).slice(keywords(join).size() + 1, endOfRight(join));
    }
    FromItem leftmost = side;
    while (leftmost instanceof FromItem.Join inner) {
      leftmost = inner.left();
    }
    int end = first(join);
    int start = first(leftmost);
    // Include a prefix alias, and the parentheses that close before the join.
    while (!tokens.at(start - 1).isWordIn(List.of("FROM", "JOIN"))
        && !tokens.is(start - 1, ",")
        && tokens.closing(start - 1) < end) {
      start = before(start);
    }
    return tokens.slice(start, end);
  }

  private int endOfRight(FromItem.Join join) {
    TokenSpan own = of(join);
    String keyword = join.using().isEmpty() ? "ON" : "USING";
    return join.pairing() == FromItem.Pairing.NATURAL
        ? own.size()
        : own.topLevel()
            .filter(i -> own.get(i).isWord(keyword) && !own.is(i - 1, "."))
            .max()
            .orElseThrow(ClauseTokens::unsupported);
  }

  /** Returns the definition of a CTE that reads a table or another CTE. */
  Cte definition(Query.Cte cte) {
    int inside = first(Expansion.listOwn(cte.query(), FromItem.Table.class).getFirst());
    int open = inside;
    while (tokens.closing(open) < inside
        || !tokens.at(open - 1).isWordIn(List.of("AS", "MATERIALIZED"))) {
      open = before(open);
    }
    int name = open;
    for (int depth = 0; depth > 0 || !startsCte(name); ) {
      name = before(name);
      depth += tokens.is(name, ")") ? 1 : tokens.is(name, "(") ? -1 : 0;
    }
    return new Cte(tokens.slice(name, open), tokens.inside(open));
  }

  private boolean startsCte(int index) {
    return tokens.is(index - 1, ",") || tokens.at(index - 1).isWordIn(List.of("WITH", "RECURSIVE"));
  }

  private int first(Node node) {
    if (node.origin().start() < 0) {
      throw unsupported();
    }
    return indexAt(node.origin().start());
  }

  private int indexAt(int byteOffset) {
    int index = Collections.binarySearch(starts, source.charAt(byteOffset));
    return index < 0 ? -index - 1 : index;
  }

  private static int before(int index) {
    if (index == 0) {
      throw unsupported();
    }
    return index - 1;
  }

  private static WeirException unsupported() {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "a dashboard filter cannot be applied through a join of this form",
        "Write the join with JOIN … ON, or set the chart's filterJoins to the effect Matches.");
  }
}
