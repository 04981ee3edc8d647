package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.command.PreparedSyntax;
import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The statement inside PREPARE, with its parameters numbered. Immutable. */
final class PreparedText {
  /** Bounds the casts, which repeat a type at each occurrence of its parameter. */
  private static final int CAST_CHARACTERS_MAX = 1 << 20;

  private final PreparedSyntax.Prepare definition;
  private final SqlDialect dialect;
  private final NamedParameters named;

  /** The zero-based index of each occurrence of a parameter. */
  private final Map<Token, Integer> parameters = new LinkedHashMap<>();

  /** The highest parameter number. PREPARE may declare further, unused parameters. */
  private final int used;

  PreparedText(PreparedSyntax.Prepare definition, SqlDialect dialect) {
    this.definition = definition;
    this.dialect = dialect;
    this.named = NamedParameters.of(definition.sql());
    int highest = 0;
    for (Token token : TokenSpan.of(named.sql())) {
      // In PostgreSQL's dialect, a question mark is an operator.
      if (token.kind() == Token.Kind.PARAMETER
          && (token.length() > 1 || dialect == SqlDialect.DUCKDB)) {
        int number = token.length() == 1 ? highest + 1 : numberOf(token);
        parameters.put(token, number - 1);
        highest = Math.max(highest, number);
      }
    }
    this.used = highest;
  }

  private static int numberOf(Token parameter) {
    if (!parameter.text().matches(".[1-9]\\d{0,3}")) {
      throw new WeirException(
          ErrorCode.SYNTAX_ERROR,
          "the parameter " + parameter.text() + " is out of range",
          "Number the parameters from $1 to $9999.");
    }
    return Integer.parseInt(parameter.text().substring(1));
  }

  /**
   * Returns the expression for each used parameter. An argument can be {@code name := expression}.
   */
  List<TokenSpan> match(List<String> arguments) {
    int count = Math.max(used, definition.types().size());
    if (arguments.size() != count) {
      throw mismatch("Give " + count + " values instead of " + arguments.size() + ".");
    }
    List<String> names =
        named.names().stream()
            .map(name -> name.text().substring(1).toLowerCase(Locale.ROOT))
            .toList();
    TokenSpan[] matched = new TokenSpan[count];
    for (int i = 0; i < count; i++) {
      TokenSpan argument = TokenSpan.of(arguments.get(i));
      boolean byName =
          argument.size() > 3 && (argument.is(1, ":", "=") || argument.is(1, "=", ">"));
      int index = byName ? names.indexOf(argument.getFirst().value().toLowerCase(Locale.ROOT)) : i;
      if (index < 0 || matched[index] != null) {
        throw mismatch("Give each parameter one value. The named parameters are " + names + ".");
      }
      matched[index] = byName ? argument.from(3) : argument;
    }
    return List.of(matched).subList(0, used);
  }

  private WeirException mismatch(String hint) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "the arguments do not match the parameters of the prepared statement " + definition.name(),
        hint);
  }

  /**
   * Returns the request for the statement, without values.
   *
   * @param types the types of the values that are bound in another type, by index
   */
  QueryRequest applyTo(QueryRequest request, Map<Integer, String> types) {
    List<EditedText.Edit> edits = new ArrayList<>();
    int characters = 0;
    for (Map.Entry<Token, Integer> parameter : parameters.entrySet()) {
      int index = parameter.getValue();
      String declared = index < definition.types().size() ? definition.types().get(index) : null;
      String typed = cast(cast("$" + (index + 1), types.get(index)), declared);
      characters += typed.length();
      if (characters > CAST_CHARACTERS_MAX) {
        throw new WeirException(
            ErrorCode.STATEMENT_TOO_LARGE,
            "the prepared statement is too long with the types of its parameters",
            "Use each parameter less often.");
      }
      edits.add(new EditedText.Edit(parameter.getKey(), " " + typed + " "));
    }
    return request
        .withSql(EditedText.of(named.sql(), edits).text())
        .withDialect(dialect)
        .withParameters(List.of());
  }

  private static String cast(String value, @Nullable String type) {
    return type == null || type.equalsIgnoreCase("unknown")
        ? value
        : "CAST(" + value + " AS " + type + ")";
  }
}
