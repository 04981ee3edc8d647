package dev.weir.engine.analyzer.postgres;

import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.sql.EditedText;
import dev.weir.sql.TokenSpan;
import java.util.Optional;

/**
 * The {@code FOR UPDATE} at the end of a query. Weir takes no locks, but its transactions conflict
 * if they change the same row, so a client that reads a row in order to update it loses no update.
 * Stateless.
 */
public final class LockingClause {
  public static final String WARNING =
      "FOR UPDATE locks no rows. If another transaction changes a row that this one also changes, the later COMMIT fails.";

  private LockingClause() {}

  /** Returns the edit that removes the clause, if the query ends with it. */
  public static Optional<EditedText.Edit> find(String sql) {
    if (!Dialect.mentions(sql, "update") || !Dialect.mentions(sql, "select")) {
      return Optional.empty();
    }
    TokenSpan tokens = TokenSpan.of(sql);
    int last = tokens.size() - (tokens.is(tokens.size() - 1, ";") ? 2 : 1);
    return tokens.is(last - 1, "FOR", "UPDATE")
        ? Optional.of(new EditedText.Edit(tokens.get(last - 1).start(), tokens.get(last).end(), ""))
        : Optional.empty();
  }
}
