package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.validation.QuerySchema;
import java.util.LinkedHashMap;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** The names, descriptions and argument schemas of the tools, from {@code tools.yaml}. */
final class ToolDefinitions {
  private static final String CEL_RULES = "x-kubernetes-validations";

  private ToolDefinitions() {}

  /** Returns the definitions by tool name, in the order in which clients list them. */
  static Map<String, JsonNode> load() {
    Map<String, JsonNode> tools = new LinkedHashMap<>();
    // Jackson's YAML parser does not resolve aliases.
    Object parsed = new Yaml().load(BundledResources.text(ToolDefinitions.class, "tools.yaml"));
    JsonNode all = JsonMappers.STRICT.valueToTree(parsed);
    all.forEach(tool -> tools.put(tool.path("name").asText(), tool));
    ObjectNode query = QuerySchema.load().deepCopy();
    query.remove("description");
    // Some language model APIs reject a schema with keywords that JSON Schema does not define.
    query.findParents(CEL_RULES).forEach(schema -> ((ObjectNode) schema).remove(CEL_RULES));
    tools.get("run_structured_query").withObject("/inputSchema/properties/query").setAll(query);
    return tools;
  }
}
