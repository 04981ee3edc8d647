package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.Dialect.Mode;
import dev.weir.sql.TokenSpan;
import java.util.List;

/**
 * The EXPLAIN keyword and its options before a query.
 *
 * @param json whether the plan is one JSON document instead of lines of text
 * @param end the offset after the prefix; 0 if there is none
 */
public record ExplainPrefix(Mode mode, boolean json, int end) {
  private static final int TOKENS_MAX = 32;

  /**
   * Reads the start of a statement.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for an unknown option
   */
  public static ExplainPrefix of(String sql) {
    if (!TokenSpan.of(sql, 0, 1).is(0, "EXPLAIN")) {
      return new ExplainPrefix(Mode.RUN, false, 0);
    }
    TokenSpan head = TokenSpan.of(sql, 0, TOKENS_MAX);
    if (head.is(1, "ANALYZE") || head.is(1, "PIPELINE")) {
      Mode mode = head.is(1, "ANALYZE") ? Mode.EXPLAIN_ANALYZE : Mode.EXPLAIN_PIPELINE;
      return new ExplainPrefix(mode, false, head.get(1).end());
    }
    return head.is(1, "(") && head.at(2).isName() && !head.startsQuery(2) && head.closing(1) > 0
        ? withOptions(head.inside(1), head.get(head.closing(1)).end())
        : new ExplainPrefix(Mode.EXPLAIN, false, head.getFirst().end());
  }

  private static ExplainPrefix withOptions(TokenSpan options, int end) {
    boolean analyze = false;
    boolean json = false;
    for (TokenSpan option : options.splitAtCommas()) {
      String value = option.size() == 1 ? "TRUE" : option.size() == 2 ? option.get(1).upper() : "";
      if (option.is(0, "FORMAT") && List.of("JSON", "TEXT").contains(value)) {
        json = value.equals("JSON");
      } else if (option.is(0, "ANALYZE") && List.of("TRUE", "ON").contains(value)) {
        analyze = true;
      } else if (!List.of("FALSE", "OFF").contains(value)) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "the EXPLAIN option " + option.text() + " is not supported",
            "The options are ANALYZE, FORMAT TEXT and FORMAT JSON.");
      }
    }
    return new ExplainPrefix(analyze ? Mode.EXPLAIN_ANALYZE : Mode.EXPLAIN, json, end);
  }
}
