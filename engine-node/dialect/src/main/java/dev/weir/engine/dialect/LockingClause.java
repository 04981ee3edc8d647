package dev.weir.engine.dialect;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.sql.EditedText;
import dev.weir.sql.TokenSpan;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The {@code FOR [NO KEY] UPDATE [OF tables]} at the end of a query. Weir takes no locks, but its
 * transactions conflict if they change the same row. A client that reads a row in order to update
 * it therefore loses no update, provided that the read is part of the transaction. Stateless.
 */
public final class LockingClause {
  static final String WARNING =
      "FOR UPDATE locks no rows. COMMIT fails if this transaction changes a row that another has changed since this query, but not if it only reads that row.";

  private LockingClause() {}

  /**
   * Returns the edit that removes the clause, if the query ends with it.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for any other locking clause
   */
  public static Optional<EditedText.Edit> find(String sql) {
    if (!Dialect.mentions(sql, "for")
        || !(Dialect.mentions(sql, "update") || Dialect.mentions(sql, "share"))) {
      return Optional.empty();
    }
    TokenSpan tokens = TokenSpan.of(sql);
    int size = tokens.size() - (tokens.is(tokens.size() - 1, ";") ? 1 : 0);
    for (int i = 0; i < size; i++) {
      int length = lengthOfUpdate(tokens, i);
      if (length > 0 && isTableList(tokens, i + length, size)) {
        return Optional.of(
            new EditedText.Edit(tokens.get(i).start(), tokens.get(size - 1).end(), ""));
      }
      if (length > 0 || isShare(tokens, i)) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "Weir locks no rows, so the only locking clause is FOR UPDATE at the end of a query, without NOWAIT or SKIP LOCKED",
            "Read the rows with that clause and change them in the same transaction. Repeat the transaction if COMMIT reports a conflict.");
      }
    }
    return Optional.empty();
  }

  private static int lengthOfUpdate(TokenSpan tokens, int at) {
    return tokens.is(at, "FOR", "UPDATE") ? 2 : tokens.is(at, "FOR", "NO", "KEY", "UPDATE") ? 4 : 0;
  }

  /** PIVOT has {@code FOR column IN}, and the column may be named share. */
  private static boolean isShare(TokenSpan tokens, int at) {
    return tokens.is(at, "FOR", "KEY", "SHARE")
        || (tokens.is(at, "FOR", "SHARE") && !tokens.is(at + 2, "IN"));
  }

  /** Returns whether the tokens are none, or {@code OF} and names with commas between them. */
  private static boolean isTableList(TokenSpan tokens, int from, int to) {
    return (to - from) % 2 == 0
        && IntStream.iterate(from, i -> i < to, i -> i + 2)
            .allMatch(i -> tokens.is(i, i == from ? "OF" : ",") && tokens.get(i + 1).isName());
  }
}
