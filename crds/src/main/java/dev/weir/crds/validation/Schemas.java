package dev.weir.crds.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.weir.contracts.files.BundledResources;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;

/**
 * Provides the schema of each kind. It is read from the same CRD that is installed on Kubernetes,
 * so that standalone mode and the API server accept the same resources. Thread-safe.
 */
public final class Schemas {
  private static final String FOLDER = "/weir/crds/";
  private static final Map<Kind, JsonNode> SCHEMAS = new EnumMap<>(Kind.class);

  private Schemas() {}

  /** Returns the complete CustomResourceDefinition as YAML. */
  public static String crdYaml(Kind kind) {
    return BundledResources.text(
        Schemas.class, FOLDER + kind.plural() + "." + ApiGroup.NAME + ".yaml");
  }

  /**
   * Returns the kind's OpenAPI schema, which callers must not modify. It adds the schema of {@code
   * metadata}, which a CRD omits, and removes the default status that the API server gives to
   * unreconciled resources.
   */
  public static JsonNode of(Kind kind) {
    synchronized (SCHEMAS) {
      return SCHEMAS.computeIfAbsent(kind, Schemas::load);
    }
  }

  private static JsonNode load(Kind kind) {
    ObjectMapper yaml = new ObjectMapper(new YAMLFactory());
    try (InputStream in = Schemas.class.getResourceAsStream(FOLDER + "metadata.yaml")) {
      ObjectNode schema =
          (ObjectNode)
              yaml.readTree(crdYaml(kind)).at("/spec/versions/0/schema/openAPIV3Schema").deepCopy();
      ObjectNode properties = (ObjectNode) schema.get("properties");
      properties.set("metadata", yaml.readTree(in));
      properties.withObject("status").remove("default");
      properties.putObject("apiVersion").put("type", "string");
      properties.putObject("kind").put("type", "string");
      schema.withArray("required").add("metadata");
      return schema;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
