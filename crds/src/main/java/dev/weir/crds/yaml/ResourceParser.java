package dev.weir.crds.yaml;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.validation.RemovedOptionRules;
import dev.weir.crds.validation.ResourceValidator;
import dev.weir.crds.validation.Suggestion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Parses resources from YAML or JSON with one or more documents. Stateless.
 *
 * <p>Rejects every resource that the API server would reject: unknown fields or kinds, wrong types,
 * missing fields, values out of range, duplicate keys and rule violations. Reports all problems,
 * not only the first.
 */
public final class ResourceParser {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private ResourceParser() {}

  /**
   * Parses all resources in {@code text} and applies their defaults.
   *
   * @param source the input's name in messages, usually a file name
   * @throws WeirException INVALID_RESOURCE listing every problem
   */
  public static List<ParsedResource> parse(String source, String text) {
    ParseResult result = inspect(source, text);
    if (!result.problems().isEmpty()) {
      throw Problems.toException(result.problems());
    }
    return result.resources();
  }

  /**
   * Parses exactly one resource, such as a request body.
   *
   * @throws WeirException INVALID_RESOURCE listing every problem; BAD_REQUEST unless the input is
   *     exactly one resource of the given type
   */
  public static <R extends WeirResource<?, ?>> R parseOne(
      Class<R> type, String source, String text) {
    List<ParsedResource> all = parse(source, text);
    if (all.size() != 1 || !type.isInstance(all.getFirst().resource())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          source + ": expected one " + type.getSimpleName() + " and got " + describe(all),
          "send exactly one document of kind " + type.getSimpleName());
    }
    return type.cast(all.getFirst().resource());
  }

  /**
   * Returns the valid resources and the problems in {@code text}. Never throws for invalid content.
   */
  public static ParseResult inspect(String source, String text) {
    List<Problem> problems = new ArrayList<>();
    List<ParsedResource> resources = new ArrayList<>();
    try {
      for (RawDocument document : read(source, text, problems)) {
        convert(document, problems).ifPresent(resources::add);
      }
    } catch (UnreadableTextException e) {
      problems.add(e.problem());
    }
    return new ParseResult(resources, problems);
  }

  private static List<RawDocument> read(String source, String text, List<Problem> problems)
      throws UnreadableTextException {
    if (text.length() > ParserLimits.TEXT_MAX) {
      throw new UnreadableTextException(
          new Problem(
              new Problem.FileLocation(source, 1, 0),
              "",
              "the input has "
                  + text.length()
                  + " characters, more than the limit of "
                  + ParserLimits.TEXT_MAX,
              "split the input into several files"));
    }
    String content = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    return JsonReader.startsWithJson(content)
        ? readJsonOrYaml(source, content, problems)
        : readYaml(source, content, problems);
  }

  /** Reads an input whose first document is in JSON style. Later documents may be in any style. */
  private static List<RawDocument> readJsonOrYaml(
      String source, String text, List<Problem> problems) throws UnreadableTextException {
    try {
      JsonReader reader = new JsonReader(source);
      List<RawDocument> documents = reader.read(text);
      problems.addAll(reader.problems());
      return documents;
    } catch (UnreadableTextException notJson) {
      if (JsonReader.isPlainJson(text)) {
        throw notJson;
      }
      try {
        return readYaml(source, text, problems);
      } catch (UnreadableTextException notYaml) {
        // The parser that got further has the intended syntax.
        throw notYaml.line() > notJson.line() ? notYaml : notJson;
      }
    }
  }

  private static List<RawDocument> readYaml(String source, String text, List<Problem> problems)
      throws UnreadableTextException {
    YamlReader reader = new YamlReader(source);
    List<RawDocument> documents = reader.read(text);
    problems.addAll(reader.problems());
    return documents;
  }

  private static Optional<ParsedResource> convert(RawDocument document, List<Problem> problems) {
    List<Problem> documentProblems = new ArrayList<>();
    Optional<ParsedResource> parsed = Optional.empty();
    if (document.tree() instanceof ObjectNode tree) {
      Optional<Kind> kind = kindOf(tree, documentProblems);
      if (kind.isPresent()) {
        documentProblems.addAll(ResourceValidator.validateTree(kind.get(), tree));
        if (documentProblems.isEmpty()) {
          parsed = bind(kind.get(), document, tree, documentProblems);
        }
      }
    } else {
      documentProblems.add(
          Problem.of("", "the document is a scalar or a list, not a resource", null));
    }
    documentProblems.forEach(
        problem ->
            problems.add(
                new Problem(
                    document.place(problem.path()),
                    problem.path(),
                    problem.message(),
                    problem.hint())));
    return parsed;
  }

  private static Optional<Kind> kindOf(JsonNode tree, List<Problem> problems) {
    List<String> kinds = Arrays.stream(Kind.values()).map(Kind::text).toList();
    String version = tree.path("apiVersion").asText("");
    String name = tree.path("kind").asText("");
    if (!version.equals(ApiGroup.API_VERSION)) {
      String message = version.isEmpty() ? "missing" : "unknown version \"" + version + "\"";
      problems.add(Problem.of("apiVersion", message, "use " + ApiGroup.API_VERSION));
    }
    Optional<Kind> kind =
        Arrays.stream(Kind.values()).filter(known -> known.text().equals(name)).findFirst();
    if (kind.isEmpty()) {
      String message = name.isEmpty() ? "missing" : "unknown kind \"" + name + "\"";
      String all = "valid kinds are " + String.join(", ", kinds);
      problems.add(Problem.of("kind", message, Suggestion.hint(name, kinds).orElse(all)));
    }
    return problems.isEmpty() ? kind : Optional.empty();
  }

  private static Optional<ParsedResource> bind(
      Kind kind, RawDocument document, ObjectNode tree, List<Problem> problems) {
    try {
      WeirResource<?, ?> resource = ResourceWriter.MAPPER.treeToValue(tree, kind.type());
      problems.addAll(ResourceValidator.validate(resource));
      problems.addAll(RemovedOptionRules.check(resource));
      return problems.isEmpty()
          ? Optional.of(new ParsedResource(kind, resource, document.place("")))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      problems.add(Problem.of("", "cannot read the resource: " + e.getOriginalMessage(), null));
      return Optional.empty();
    }
  }

  private static String describe(List<ParsedResource> all) {
    return all.size() == 1 ? "a " + all.getFirst().kind().text() : all.size() + " resources";
  }
}
