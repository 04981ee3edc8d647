package dev.weir.crds.validation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates a single resource, without looking up the objects that it references, and with the same
 * verdict as the API server. Checks the schema first. If that passes, checks the CEL rules and then
 * the rules that a schema cannot express. Thread-safe.
 */
public final class ResourceValidator {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder().serializationInclusion(JsonInclude.Include.NON_NULL).build();

  private ResourceValidator() {}

  /** Returns the problems of a new resource; empty if it is valid. */
  public static List<Problem> validate(WeirResource<?, ?> resource) {
    return validateChange(resource, null);
  }

  /**
   * Returns the problems of an updated resource.
   *
   * @param old the stored resource; null for a new resource
   */
  public static List<Problem> validateChange(
      WeirResource<?, ?> resource, @Nullable WeirResource<?, ?> old) {
    ObjectNode tree = MAPPER.valueToTree(resource);
    Kind kind = Kind.of(resource);
    List<Problem> problems = new ArrayList<>(validateTree(kind, tree));
    if (problems.isEmpty()) {
      JsonNode oldTree = old == null ? null : MAPPER.valueToTree(old);
      problems.addAll(CelRules.check(tree, oldTree, Schemas.of(kind)));
      problems.addAll(ContentRules.check(resource));
      problems.addAll(PodRules.check(resource));
    }
    return problems;
  }

  /**
   * Returns a warning for each threshold that binding a document to its class would round.
   *
   * @param document a document that the API server has validated
   */
  public static List<String> listRoundedThresholds(Kind kind, ObjectNode document) {
    // Loading the other kinds' schemas would only delay their admission.
    if (kind != Kind.DASHBOARD && kind != Kind.NOTEBOOK && kind != Kind.REPORT) {
      return List.of();
    }
    return validateTree(kind, document.deepCopy()).stream()
        .filter(problem -> SchemaChecker.THRESHOLD.matcher(problem.path()).find())
        .map(Problem::text)
        .toList();
  }

  /** Validates a document against the schema and fills in the defaults in place. */
  public static List<Problem> validateTree(Kind kind, ObjectNode tree) {
    return SchemaChecker.check(tree, Schemas.of(kind));
  }
}
