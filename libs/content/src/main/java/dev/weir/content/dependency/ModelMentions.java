package dev.weir.content.dependency;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dependency.ModelRenames.Kind;
import dev.weir.content.dependency.ModelRenames.Name;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the models, fields and measures that hand-written SQL mentions. It reads tokens, because
 * stored SQL need not be valid, so it can mistake an alias for a field. Pure functions.
 */
public final class ModelMentions {
  private ModelMentions() {}

  /** Lists the models in the SQL of a dashboard, notebook or report. */
  public static List<String> listModels(JsonNode resource) {
    return Stream.of("sql", "optionsSql")
        .flatMap(property -> resource.path("spec").findValuesAsText(property).stream())
        .flatMap(sql -> listModels(sql).stream())
        .distinct()
        .toList();
  }

  /** Lists the names in {@code MODEL('name')}. */
  public static List<String> listModels(String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.is(i + 1, "(") && tokens.get(i).isNamed("model"))
        .mapToObj(i -> tokens.at(i + 2))
        // The escapes of an E-string can be invalid.
        .filter(name -> name.kind() == Token.Kind.STRING && name.text().startsWith("'"))
        .map(Token::value)
        .distinct()
        .toList();
  }

  /** Lists the names that may be measures, joins or calculated columns. */
  static Set<Name> listNames(String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    Set<Name> names = new HashSet<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (!tokens.get(i).isName() || tokens.is(i + 1, "(") || tokens.is(i - 1, "AS")) {
        continue;
      }
      String name = tokens.get(i).value();
      if (tokens.is(i - 2, "MEASURE", "(")
          || (tokens.is(i - 4, "MEASURE", "(") && tokens.is(i - 1, "."))) {
        names.add(new Name(Kind.MEASURE, name));
      } else if (tokens.is(i + 1, ".") || name.contains(".")) {
        names.add(new Name(Kind.JOIN, name.split("\\.", -1)[0]));
      } else {
        names.add(new Name(Kind.COLUMN, name));
      }
    }
    return names;
  }
}
