package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.copy.CopyParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Parses the statements that a session runs itself, in PostgreSQL's syntax. */
final class SessionStatementParser {
  /** PostgreSQL truncates longer identifiers, so a longer savepoint name is a mistake. */
  private static final int NAME_CHARACTERS_MAX = 255;

  /** Bounds the lists that a parser builds. A COPY of the widest table has half as many. */
  private static final int TOKENS_MAX = 20_000;

  private final TokenCursor tokens;

  private SessionStatementParser(String sql) {
    this.tokens = new TokenCursor(sql).limit(TOKENS_MAX);
  }

  /**
   * Parses a statement; returns null if it is for the {@link StatementExecutor}.
   *
   * @throws PgException SYNTAX_ERROR, FEATURE_NOT_SUPPORTED
   */
  static @Nullable ClientStatement parse(String sql) {
    try {
      return new SessionStatementParser(sql).readAll();
    } catch (SqlSyntaxException e) {
      throw new PgException(SqlState.SYNTAX_ERROR, e.getMessage(), e.hint(), e);
    }
  }

  private @Nullable ClientStatement readAll() {
    if (tokens.peek().isWord("COPY")) {
      return CopyParser.parse(tokens).map(ClientStatement.Copy::new).orElse(null);
    }
    ClientStatement statement = tokens.atEnd() ? new ClientStatement.Empty() : read();
    if (statement != null) {
      tokens.expectEnd();
    }
    return statement;
  }

  private @Nullable ClientStatement read() {
    Token first = tokens.next();
    return switch (first.kind() == Token.Kind.WORD ? first.upper() : "") {
      case "BEGIN", "START" -> {
        skipNoiseWord();
        yield new ClientStatement.Begin(modes(""));
      }
      case "COMMIT", "END" -> end(true);
      case "ROLLBACK", "ABORT" -> end(false);
      case "SAVEPOINT" -> new ClientStatement.Savepoint(savepoint());
      case "RELEASE" -> new ClientStatement.Release(savepoint());
      case "SET" -> set();
      case "RESET" ->
          new ClientStatement.Reset(tokens.accept("ALL") ? null : setting(), false, "RESET");
      case "SHOW" -> show();

      case "DISCARD" -> tokens.accept("ALL") ? ClientStatement.Cleanup.DISCARD_ALL : null;
      case "CLOSE" ->
          tokens.accept("ALL")
              ? ClientStatement.Cleanup.CLOSE_ALL
              : new ClientStatement.Close(tokens.foldedName());
      case "UNLISTEN" -> {
        tokens.next();
        yield ClientStatement.Cleanup.UNLISTEN;
      }
      case "DECLARE" -> CursorParser.declare(tokens);
      case "FETCH", "MOVE" -> CursorParser.fetch(tokens, first.isWord("MOVE"));
      case "PREPARE", "EXECUTE", "DEALLOCATE" -> PrepareParser.read(first, tokens);
      case "LISTEN", "NOTIFY" ->
          throw new PgException(
              SqlState.FEATURE_NOT_SUPPORTED, "notifications are not supported", "Poll a table.");
      default -> null;
    };
  }

  private void skipNoiseWord() {
    if (!tokens.accept("TRANSACTION")) {
      tokens.accept("WORK");
    }
  }

  private ClientStatement end(boolean commit) {
    skipNoiseWord();
    tokens.accept("AND", "NO", "CHAIN");
    return !commit && tokens.accept("TO")
        ? new ClientStatement.RollbackTo(savepoint())
        : new ClientStatement.End(commit);
  }

  private String savepoint() {
    tokens.accept("SAVEPOINT");
    if (tokens.peek().length() > NAME_CHARACTERS_MAX) {
      throw tokens.unexpected("a name of at most " + NAME_CHARACTERS_MAX + " characters");
    }
    return tokens.foldedName();
  }

  /** Reads transaction modes as the settings whose names have the given prefix. */
  private Map<String, String> modes(String prefix) {
    Map<String, String> modes = new HashMap<>();
    while (!tokens.atEnd()) {
      if (tokens.accept("ISOLATION", "LEVEL")) {
        String first = tokens.foldedName();
        modes.put(
            prefix + Setting.ISOLATION,
            first.equals("serializable") ? first : first + " " + tokens.foldedName());
      } else if (tokens.accept("READ", "ONLY")) {
        modes.put(prefix + Setting.READ_ONLY, "on");
      } else if (tokens.accept("READ", "WRITE")) {
        modes.put(prefix + Setting.READ_ONLY, "off");
      } else if (!tokens.accept(',') && !tokens.accept("NOT", "DEFERRABLE")) {
        throw tokens.unexpected("ISOLATION LEVEL, READ ONLY or READ WRITE");
      }
    }
    return modes;
  }

  private @Nullable ClientStatement set() {
    if (tokens.accept("SESSION", "CHARACTERISTICS", "AS", "TRANSACTION")) {
      return new ClientStatement.Assign(modes(Setting.DEFAULT), false);
    }
    if (tokens.accept("SESSION", "AUTHORIZATION")) {
      return assignment(Setting.USER, false);
    }
    boolean local = !tokens.accept("SESSION") && tokens.accept("LOCAL");
    if (tokens.accept("TRANSACTION")) {
      return new ClientStatement.Assign(modes(""), true);
    }
    // The gateway has these two settings, and validates the cluster's name.
    if (tokens.peek().isWord("max_threads") || (!local && tokens.peek().isWord(Setting.CLUSTER))) {
      return null;
    }
    String name =
        tokens.accept("SCHEMA")
            ? Setting.SEARCH_PATH
            : tokens.accept("NAMES") ? "client_encoding" : setting();
    if (!tokens.accept('=')) {
      tokens.accept("TO");
    }
    return assignment(name, local);
  }

  private ClientStatement assignment(String name, boolean local) {
    boolean path = name.equals(Setting.SEARCH_PATH);
    Token first = tokens.peek();
    List<String> values = new ArrayList<>();
    do {
      values.add(path ? SqlText.readable(tokens.foldedValue()) : tokens.foldedValue());
    } while (tokens.accept(','));
    boolean resets =
        first.isWord("DEFAULT") || (name.equals(Setting.TIME_ZONE) && first.isWord("LOCAL"));
    return resets && values.size() == 1
        ? new ClientStatement.Reset(name, local, "SET")
        : new ClientStatement.Assign(Map.of(name, String.join(", ", values)), local);
  }

  /** Weir has SHOW statements of its own. None of them has a single word with an underscore. */
  private @Nullable ClientStatement show() {
    if (tokens.accept("ALL")) {
      return tokens.atEnd() ? new ClientStatement.Show(null) : null;
    }
    String name = tokens.peek().isName() ? setting() : "";
    boolean isSetting = tokens.atEnd() && (Settings.isKnown(name) || name.contains("_"));
    return isSetting ? new ClientStatement.Show(name) : null;
  }

  private String setting() {
    if (tokens.accept("TIME", "ZONE")) {
      return Setting.TIME_ZONE;
    }
    if (tokens.accept("TRANSACTION", "ISOLATION", "LEVEL")) {
      return Setting.ISOLATION;
    }
    if (tokens.accept("SESSION", "AUTHORIZATION")) {
      return Setting.USER;
    }
    StringJoiner name = new StringJoiner(".");
    do {
      name.add(tokens.foldedName());
    } while (tokens.accept('.'));
    return Setting.key(name.toString());
  }
}
