package dev.weir.engine.trino.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.contracts.trino.TrinoProperties;
import java.util.Map;
import java.util.Optional;

/**
 * Decides the requests of Trino's OPA plug-in for one query. Each method takes the request's {@code
 * input.action}. An operation that is not listed here is denied.
 */
record OpaDecisions(QueryGrant grant) {
  static final String SELECT = "SelectFromColumns";

  private static final String SYSTEM = "system";
  private static final TrinoName NODES = new TrinoName("runtime", "nodes");

  boolean allows(JsonNode action) {
    JsonNode resource = action.path("resource");
    return switch (action.path("operation").asText()) {
      case "ExecuteQuery" -> true;
      case "AccessCatalog" -> {
        String catalog = resource.path("catalog").path("name").asText();
        yield catalog.equals(TrinoProperties.CATALOG_NAME)
            || (grant.monitor() && catalog.equals(SYSTEM));
      }
      case SELECT -> {
        JsonNode table = resource.path("table");
        // Hidden columns such as $partition and $path contain the values of masked columns.
        yield policyOf(table).isPresent()
            && table.path("columns").valueStream().noneMatch(c -> c.asText().startsWith("$"));
      }
      case "SetSystemSessionProperty" ->
          grant
              .sessionProperties()
              .contains(resource.path("systemSessionProperty").path("name").asText());
      case "SetCatalogSessionProperty" -> {
        JsonNode property = resource.path("catalogSessionProperty");
        yield grant
            .sessionProperties()
            .contains(
                property.path("catalogName").asText()
                    + "."
                    + property.path("propertyName").asText());
      }
      case "ReadSystemInformation" -> grant.monitor();
      default -> false;
    };
  }

  /** Returns at most one filter, because Trino would combine several filters with AND. */
  ArrayNode rowFilters(JsonNode action) {
    String filter =
        policyOf(action.path("resource").path("table")).map(TrinoPolicy::rowFilter).orElse("false");
    ArrayNode filters = JsonNodeFactory.instance.arrayNode();
    if (!filter.isEmpty()) {
      filters.addObject().put("expression", filter);
    }
    return filters;
  }

  /** Returns the masks of a batch of columns, each with the position of its column. */
  ArrayNode columnMasks(JsonNode action) {
    ArrayNode masks = JsonNodeFactory.instance.arrayNode();
    JsonNode columns = action.path("filterResources");
    for (int index = 0; index < columns.size(); index++) {
      JsonNode column = columns.path(index).path("column");
      String mask =
          policyOf(column)
              .map(TrinoPolicy::masks)
              .orElse(Map.of())
              .get(TrinoName.fold(column.path("columnName").asText()));
      if (mask != null) {
        masks.addObject().put("index", index).putObject("viewExpression").put("expression", mask);
      }
    }
    return masks;
  }

  private Optional<TrinoPolicy> policyOf(JsonNode table) {
    String catalog = table.path("catalogName").asText();
    TrinoName name =
        new TrinoName(table.path("schemaName").asText(), table.path("tableName").asText());
    if (grant.monitor() && catalog.equals(SYSTEM) && name.equals(NODES)) {
      return Optional.of(TrinoPolicy.UNRESTRICTED);
    }
    return catalog.equals(TrinoProperties.CATALOG_NAME) ? grant.find(name) : Optional.empty();
  }
}
