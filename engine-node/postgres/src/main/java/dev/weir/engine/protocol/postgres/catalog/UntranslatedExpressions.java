package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the expressions of a catalog query to which {@link QueryTranslator} leaves DuckDB's meaning
 * although PostgreSQL's differs. Stateless.
 */
final class UntranslatedExpressions {
  /** Tools apply these to names and definitions, for which both meanings agree. */
  private static final Set<String> COMMON =
      QueryTranslator.words(
          """
          array_cat array_length array_to_string cardinality concat concat_ws format
          generate_subscripts ltrim pg_size_pretty regexp_replace rtrim split_part string_to_array
          substr substring trim upper""");

  private static final Set<String> FUNCTIONS =
      QueryTranslator.words("age avg date_part date_trunc extract percentile_cont round scale");
  private static final Set<String> TYPES =
      QueryTranslator.words("bytea date decimal interval jsonb numeric time timestamp timestamptz");
  private static final Set<String> SIZED_TYPES = QueryTranslator.words("char character varchar");

  private UntranslatedExpressions() {}

  /** Returns a warning for the first such expression of a valid query. */
  static Optional<String> findWarning(String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    return IntStream.range(0, tokens.size())
        .filter(i -> differs(tokens, i))
        .mapToObj(
            i ->
                "A query of the system catalog or of a system function evaluates the expression at \"%s\" by DuckDB's rules, so its value can differ from PostgreSQL's. Compute it in a separate query."
                    .formatted(tokens.get(i).text()))
        .findFirst();
  }

  private static boolean differs(TokenSpan tokens, int i) {
    Token token = tokens.get(i);
    if (token.kind() == Token.Kind.NUMBER) {
      return !token.text().chars().allMatch(Character::isDigit);
    }
    if (!token.isName()) {
      return tokens.is(i, "[", "-") || tokens.is(i, "-", ">");
    }
    String name = token.folded();
    boolean call = tokens.is(i + 1, "(");
    if (TYPES.contains(name) || (call && SIZED_TYPES.contains(name))) {
      return convertsValue(tokens, i);
    }
    return call && differsAsCall(name, tokens, i + 1);
  }

  private static boolean convertsValue(TokenSpan tokens, int type) {
    boolean inCast =
        tokens.is(type - 1, "AS") && (tokens.is(type + 1, ")") || tokens.is(type + 1, "("));
    return (tokens.is(type - 2, ":", ":") && !tokens.is(type - 3, "NULL"))
        || (inCast && !tokens.is(type - 2, "NULL"))
        || tokens.at(type + 1).kind() == Token.Kind.STRING;
  }

  private static boolean differsAsCall(String name, TokenSpan tokens, int open) {
    TokenSpan arguments = tokens.inside(open);
    if (COMMON.contains(name)) {
      return name.startsWith("substr")
          && arguments
              .topLevel()
              .anyMatch(i -> arguments.is(i, ",", "-") || arguments.is(i, "FROM", "-"));
    }
    int count = arguments.splitAtCommas().size();
    return FUNCTIONS.contains(name)
        || (name.equals("sum") && tokens.is(tokens.after(open), "/"))
        || (FunctionLibrary.findPostgresVariant(name, count).isPresent()
            && FunctionLibrary.findAddedVariant(name, count).isEmpty());
  }
}
