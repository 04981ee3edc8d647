package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.analyzer.command.PreparedSyntax;
import dev.weir.engine.analyzer.command.parse.PreparedParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import dev.weir.types.PgType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Parses PREPARE, EXECUTE and DEALLOCATE after their first word, with PostgreSQL's types.
 * Stateless.
 */
final class PrepareParser {
  private PrepareParser() {}

  static ClientStatement read(Token first, TokenCursor tokens) {
    return switch (PreparedParser.read(first, tokens)) {
      case PreparedSyntax.Prepare prepare ->
          new ClientStatement.Prepare(
              prepare.name(),
              prepare.types().stream().map(PrepareParser::oidOf).toList(),
              prepare.sql());
      case PreparedSyntax.Execute execute ->
          new ClientStatement.Execute(execute.name(), execute.arguments());
      case PreparedSyntax.Deallocate deallocate ->
          new ClientStatement.Deallocate(deallocate.name());
    };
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
