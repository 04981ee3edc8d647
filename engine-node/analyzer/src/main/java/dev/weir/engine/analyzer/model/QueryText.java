package dev.weir.engine.analyzer.model;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Locates the nodes of a query among the tokens that the user wrote. Immutable. */
final class QueryText {
  private static final List<String> CLAUSES =
      List.of(
          "FROM",
          "WHERE",
          "GROUP",
          "HAVING",
          "WINDOW",
          "QUALIFY",
          "ORDER",
          "LIMIT",
          "OFFSET",
          "FETCH",
          "USING",
          "UNION",
          "EXCEPT",
          "INTERSECT");

  private final ParsedStatement query;
  private final SourceText edited;
  private final TokenSpan tokens;
  private final int[] starts;

  QueryText(ParsedStatement query) {
    this.query = query;
    this.edited = new SourceText(query.text().text());
    this.tokens = TokenSpan.of(query.sql());
    this.starts = tokens.stream().mapToInt(Token::start).toArray();
  }

  /** Returns the tokens from the start of a node to the end of the query. */
  TokenSpan from(Node node) {
    return tokens.from(indexOf(node));
  }

  /** Returns the tokens of a call, up to its closing parenthesis. */
  TokenSpan call(Node node) {
    TokenSpan rest = from(node);
    return rest.slice(0, rest.after(rest.find(i -> rest.is(i, "("))));
  }

  /**
   * Returns the tokens of the item of a select list that contains a node.
   *
   * @param table the only FROM item of that SELECT
   */
  TokenSpan selectItem(Node node, Node table) {
    // The SELECT starts after the innermost bracket around its FROM item.
    int first = 0;
    int from = indexOf(table);
    for (int i = 0; i < from; i = tokens.after(i) > from ? i + 1 : tokens.after(i)) {
      first = tokens.after(i) > from ? i + 1 : first;
    }
    int target = indexOf(node);
    int end = first;
    for (; end <= target || !endsItem(end); end = tokens.after(end)) {
      if (tokens.is(end, ",") || tokens.at(end).isWord("SELECT")) {
        first = tokens.is(end + 1, "DISTINCT") ? end + 2 : end + 1;
      }
    }
    return tokens.slice(first, end);
  }

  private boolean endsItem(int index) {
    Token token = tokens.at(index);
    boolean inExpression = tokens.at(index - 1).isWordIn(List.of("DISTINCT", "WITHIN"));
    return index >= tokens.size()
        || token.isSymbolIn(",;)")
        || (token.isWordIn(CLAUSES) && !inExpression && !tokens.is(index - 1, "."));
  }

  WeirException refuse(Node node, String message, @Nullable String hint) {
    return at(node, new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, message, hint));
  }

  /** Returns the error with the position of a call. */
  WeirException at(Node node, WeirException error) {
    TokenSpan call = call(node);
    return new WeirException(
        error.code(),
        String.valueOf(error.getMessage()),
        error.hint(),
        new SourceText(query.sql()).position(call.getFirst().start(), call.getLast().end()),
        error);
  }

  private int indexOf(Node node) {
    int offset = query.text().toOriginal(edited.charAt(node.origin().start()));
    int found = Arrays.binarySearch(starts, offset);
    return found < 0 ? Math.max(0, -found - 2) : found;
  }
}
