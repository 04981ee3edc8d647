package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import dev.weir.types.PgType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Parses PREPARE and EXECUTE after their first word. Stateless. */
final class PrepareParser {
  private PrepareParser() {}

  static ClientStatement prepare(TokenCursor tokens) {
    if (tokens.peek().isWord("TRANSACTION") && tokens.peek(1).kind() == Token.Kind.STRING) {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED, "two-phase commit is not supported", "Send COMMIT.");
    }
    String name = name(tokens);
    List<Integer> oids = list(tokens, "a type").stream().map(PrepareParser::oidOf).toList();
    tokens.expect("AS");
    return new ClientStatement.Prepare(name, oids, CursorParser.rest(tokens, "a statement"));
  }

  static ClientStatement execute(TokenCursor tokens) {
    String name = name(tokens);
    List<String> arguments = list(tokens, "a value");
    for (String argument : arguments) {
      if (TokenSpan.of(argument).containsWord(List.of("SELECT"))) {
        throw new PgException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot use a subquery as a parameter of EXECUTE",
            "Put the subquery into the prepared statement.");
      }
    }
    return new ClientStatement.Execute(name, arguments);
  }

  /** The empty name belongs to the unnamed statement of the protocol. */
  private static String name(TokenCursor tokens) {
    String unused = tokens.name("the name of a prepared statement");
    return tokens.previous().folded();
  }

  /** Consumes an optional list in parentheses, and returns the text of each element. */
  private static List<String> list(TokenCursor tokens, String description) {
    List<String> elements = new ArrayList<>();
    if (tokens.accept('(')) {
      do {
        int start = tokens.peek().start();
        tokens.skipUntil(token -> token.isSymbolIn(",)"), token -> {});
        if (tokens.peek().start() == start) {
          throw tokens.unexpected(description);
        }
        elements.add(tokens.textFrom(start));
      } while (tokens.accept(','));
      tokens.expect(')');
    }
    return elements;
  }

  /** As in PostgreSQL, the length or precision of a parameter's type has no effect. */
  private static int oidOf(String written) {
    TokenSpan all = TokenSpan.of(written);
    TokenSpan type = all.get(0).isNamed("pg_catalog") && all.is(1, ".") ? all.from(2) : all;
    List<Token> outer = type.topLevel().mapToObj(type::get).toList();
    String name =
        outer.stream()
            .filter(token -> !token.isSymbolIn("(["))
            .map(Token::folded)
            .collect(Collectors.joining(" "));
    if (name.equals("unknown")) {
      return 0;
    }
    boolean array = outer.stream().anyMatch(token -> token.isSymbol('['));
    Optional<PgType> found =
        name.equals("double") ? Optional.of(PgType.FLOAT8) : PgType.findByName(name);
    return found
        .filter(known -> known != PgType.INT2VECTOR)
        .map(known -> array && known.element() == null ? known.array() : known)
        .orElseThrow(
            () ->
                new PgException(
                    SqlState.UNDEFINED_OBJECT,
                    "a parameter cannot have the type " + written,
                    "Declare it as text, and cast it in the statement."))
        .oid();
  }
}
