package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.session.ClientStatement.Fetch;
import dev.weir.engine.protocol.postgres.session.ClientStatement.Fetch.Direction;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;

/** Parses DECLARE, FETCH and MOVE after their first word. Stateless. */
final class CursorParser {
  private CursorParser() {}

  static ClientStatement declare(TokenCursor tokens) {
    String name = tokens.foldedName();
    boolean binary = false;
    while (!tokens.accept("CURSOR")) {
      if (tokens.accept("SCROLL")) {
        throw new PgException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "scrollable cursors are not supported",
            "Declare the cursor without SCROLL, and fetch forward.");
      } else if (tokens.accept("BINARY")) {
        binary = true;
      } else if (!tokens.accept("NO", "SCROLL")
          && !tokens.accept("INSENSITIVE")
          && !tokens.accept("ASENSITIVE")) {
        throw tokens.unexpected("CURSOR");
      }
    }
    boolean hold = !tokens.accept("WITHOUT", "HOLD") && tokens.accept("WITH", "HOLD");
    tokens.expect("FOR");
    return new ClientStatement.Declare(name, binary, hold, rest(tokens, "a query"));
  }

  /** Consumes the rest of the statement, and returns its text. */
  private static String rest(TokenCursor tokens, String description) {
    if (tokens.atEnd()) {
      throw tokens.unexpected(description);
    }
    int start = tokens.peek().start();
    tokens.skipUntil(token -> false, token -> {});
    return tokens.textFrom(start);
  }

  static ClientStatement fetch(TokenCursor tokens, boolean move) {
    Direction direction = Direction.FORWARD;
    long count = 1;
    // The last word is the cursor's name, even if it is also a direction.
    if (tokens.peek(1).kind() != Token.Kind.END) {
      if (tokens.accept("ABSOLUTE")) {
        direction = Direction.ABSOLUTE;
        count = integer(tokens);
      } else if (tokens.accept("RELATIVE")) {
        direction = Direction.RELATIVE;
        count = integer(tokens);
      } else if (tokens.accept("FIRST") || tokens.accept("LAST")) {
        direction = Direction.ABSOLUTE;
        count = tokens.previous().isWord("FIRST") ? 1 : -1;
      } else if (tokens.accept("PRIOR")) {
        count = -1;
      } else if (tokens.accept("BACKWARD")) {
        count = -count(tokens);
      } else if (!tokens.accept("NEXT")) {
        tokens.accept("FORWARD");
        count = count(tokens);
      }
    }
    if (!tokens.accept("FROM")) {
      tokens.accept("IN");
    }
    return new Fetch(tokens.foldedName(), direction, count, move);
  }

  private static long count(TokenCursor tokens) {
    if (tokens.accept("ALL")) {
      return Fetch.ALL;
    }
    return tokens.peek().isName() ? 1 : integer(tokens);
  }

  private static long integer(TokenCursor tokens) {
    int sign = !tokens.accept('+') && tokens.accept('-') ? -1 : 1;
    if (!tokens.peek().text().matches("\\d{1,18}")) {
      throw tokens.unexpected("a number of rows");
    }
    return sign * Long.parseLong(tokens.next().text());
  }
}
