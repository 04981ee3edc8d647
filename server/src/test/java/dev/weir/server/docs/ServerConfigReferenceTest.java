package dev.weir.server.docs;

import static java.util.stream.Collectors.joining;

import dev.weir.config.ServerConfig;
import dev.weir.contracts.testing.GeneratedSection;
import dev.weir.contracts.testing.SourceJavadoc;
import io.smallrye.config.WithDefault;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the table of server settings from {@link ServerConfig} and its Javadoc. */
class ServerConfigReferenceTest {
  private static final Path PAGE = Path.of("../docs/reference/configuration.md");
  private static final Path MODULE = Path.of("../libs/config");

  /**
   * Matches a final "Defaults to …" sentence in a setting's Javadoc, which documents a default that
   * is computed in code.
   */
  private static final Pattern COMPUTED_DEFAULT = Pattern.compile(" Defaults to (.+)\\.$");

  private static final Map<Type, String> TYPE_NAMES =
      Map.of(
          String.class, "string",
          Path.class, "path",
          URI.class, "URL",
          Duration.class, "duration",
          boolean.class, "boolean",
          int.class, "integer",
          Double.class, "number",
          OptionalInt.class, "integer",
          OptionalLong.class, "size");

  @Test
  void shouldDocumentEverySetting() throws IOException {
    String rows =
        rows(ServerConfig.class, "WEIR", "", SourceJavadoc.of(MODULE, ServerConfig.class)).stream()
            .sorted()
            .collect(joining());

    GeneratedSection.check(
        PAGE,
        ServerConfigReferenceTest.class,
        "| Variable | Type | Default | Description |\n| --- | --- | --- | --- |\n" + rows);
  }

  /**
   * Returns a row for each setting of a group and its subgroups.
   *
   * @param context precedes each description, for a group type that is used more than once
   */
  private static List<String> rows(
      Class<?> group, String prefix, String context, SourceJavadoc javadoc) {
    List<String> rows = new ArrayList<>();
    for (Method method : group.getDeclaredMethods()) {
      String name = method.getName();
      String variable = prefix + "_" + name.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT);
      if (ServerConfig.class.equals(method.getReturnType().getEnclosingClass())) {
        String comment = javadoc.find(group, name).map(text -> text + " ").orElse("");
        rows.addAll(rows(method.getReturnType(), variable, comment, javadoc));
      } else {
        rows.add(row(variable, method, context + javadoc.comment(group, name)));
      }
    }
    return rows;
  }

  private static String row(String variable, Method method, String comment) {
    WithDefault declared = method.getAnnotation(WithDefault.class);
    Matcher computed = COMPUTED_DEFAULT.matcher(comment);
    String defaultValue =
        declared != null ? "`" + declared.value() + "`" : computed.find() ? computed.group(1) : "";
    return "| `%s` | %s | %s | %s |\n"
        .formatted(
            variable,
            typeName(method.getGenericReturnType()),
            defaultValue,
            computed.replaceFirst(""));
  }

  private static String typeName(Type type) {
    return switch (type) {
      case ParameterizedType optional when optional.getRawType().equals(Optional.class) ->
          typeName(optional.getActualTypeArguments()[0]);
      case ParameterizedType list when list.getRawType().equals(List.class) -> "list";
      case Class<?> choices when choices.isEnum() ->
          Arrays.stream(choices.getEnumConstants())
              .map(choice -> "`" + choice + "`")
              .collect(joining(", "));
      default ->
          Optional.ofNullable(TYPE_NAMES.get(type))
              .orElseThrow(() -> new AssertionError("add " + type + " to TYPE_NAMES"));
    };
  }
}
