package dev.weir.crds.yaml;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.WeirResource;
import java.util.Optional;

/**
 * Serializes resources in a canonical form: fields in declaration order, with empty fields omitted.
 */
public final class ResourceWriter {
  // Unknown fields are ignored: schema validation has already rejected them in user input, and
  // resources stored by a newer version must remain readable.
  static final ObjectMapper MAPPER = JsonMappers.LENIENT;

  private static final ObjectMapper YAML =
      new ObjectMapper(
          YAMLFactory.builder()
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
              .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
              .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
              .enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE)
              .disable(YAMLGenerator.Feature.SPLIT_LINES)
              .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
              .build());

  private ResourceWriter() {}

  /** Returns the resource as a new JSON tree. */
  public static ObjectNode toTree(WeirResource<?, ?> resource) {
    return MAPPER.valueToTree(resource);
  }

  /**
   * Deserializes a resource that was validated before it was stored, ignoring unknown fields.
   * Returns empty if the tree cannot be deserialized.
   */
  public static <R extends WeirResource<?, ?>> Optional<R> fromTree(Class<R> type, JsonNode tree) {
    try {
      return Optional.of(MAPPER.treeToValue(tree, type));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** Returns the resource as one YAML document, without a {@code ---} marker. */
  public static String toYaml(WeirResource<?, ?> resource) {
    return UncheckedIo.call(() -> YAML.writeValueAsString(toTree(resource)));
  }
}
