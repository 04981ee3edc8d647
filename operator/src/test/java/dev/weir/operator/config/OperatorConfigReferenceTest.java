package dev.weir.operator.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.GeneratedSection;
import dev.weir.contracts.testing.SourceJavadoc;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the table of operator settings from the configuration records and their Javadoc. */
class OperatorConfigReferenceTest {
  private static final Path PAGE = Path.of("../docs/reference/configuration.md");

  /**
   * Matches the Javadoc of an environment variable's constant, and captures the record component
   * that it links to and any further text.
   */
  private static final Pattern VARIABLE =
      Pattern.compile("The environment variable for \\{@link #(\\w+)}(.*)");

  /**
   * The required environment variables, without which the configuration records cannot be created.
   */
  private static final Map<String, String> MINIMAL =
      Map.of(
          OperatorConfig.IMAGE_REPOSITORY, "weir",
          OperatorConfig.IMAGE_TAG, "1",
          OperatorConfig.NAMESPACE, "weir-system",
          OperatorConfig.POD, "operator-0",
          WebhookConfig.PORT, "7443");

  private static final Map<Class<?>, String> TYPE_NAMES =
      Map.of(
          String.class, "string",
          Set.class, "list",
          URI.class, "URL",
          Duration.class, "integer",
          boolean.class, "boolean",
          int.class, "integer");

  @Test
  void shouldDocumentEverySetting() throws IOException, ReflectiveOperationException {
    List<String> rows = new ArrayList<>();
    for (Class<?> type : List.of(OperatorConfig.class, WebhookConfig.class)) {
      SourceJavadoc javadoc = SourceJavadoc.of(Path.of("."), type);
      for (Field constant : type.getFields()) {
        if (constant.get(null) instanceof String variable && variable.startsWith("WEIR_")) {
          rows.add(row(variable, constant, javadoc));
        }
      }
    }
    Collections.sort(rows);

    GeneratedSection.check(
        PAGE,
        OperatorConfigReferenceTest.class,
        "| Variable | Type | Default | Description |\n| --- | --- | --- | --- |\n"
            + String.join("", rows));
  }

  private static String row(String variable, Field constant, SourceJavadoc javadoc)
      throws ReflectiveOperationException {
    Class<?> type = constant.getDeclaringClass();
    Matcher comment = match(VARIABLE, javadoc.comment(type, constant.getName()));
    Method component = type.getMethod(comment.group(1));
    // Drop the text after a semicolon: it describes Java values such as null, which do not apply to
    // environment variables.
    String subject =
        match(Pattern.compile("@param " + component.getName() + " ([^;@]+)"), javadoc.comment(type))
            .group(1)
            .strip();
    return "| `%s` | %s | %s | %s |\n"
        .formatted(
            variable,
            requireNonNull(TYPE_NAMES.get(component.getReturnType()), "add the type to TYPE_NAMES"),
            defaultValue(variable, component),
            subject.substring(0, 1).toUpperCase(Locale.ROOT)
                + subject.substring(1)
                + comment.group(2).replaceFirst(" Defaults to .*", ""));
  }

  /** Returns the value that the operator uses when the variable is not set. */
  private static String defaultValue(String variable, Method component)
      throws ReflectiveOperationException {
    Map<String, String> environment = new HashMap<>(MINIMAL);
    environment.remove(variable);
    OperatorConfig config;
    try {
      config = OperatorConfig.of(environment);
    } catch (WeirException missing) {
      return "required";
    }
    Object owner = component.getDeclaringClass().isInstance(config) ? config : config.webhook();
    return switch (owner == null ? null : component.invoke(owner)) {
      case null -> "";
      case Set<?> values when values.isEmpty() -> "";
      case Duration duration -> "`" + duration.toSeconds() + "`";
      case Object value -> "`" + value + "`";
    };
  }

  private static Matcher match(Pattern pattern, String comment) {
    Matcher matcher = pattern.matcher(comment);
    assertThat(matcher.find()).as("'%s' must contain %s", comment, pattern).isTrue();
    return matcher;
  }
}
