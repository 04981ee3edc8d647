package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.weir.contracts.json.JsonMappers;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;

/** The JSON services of the MCP SDK, which would otherwise look them up on the class path. */
final class SdkJson {
  static final McpJsonMapper MAPPER =
      new JacksonMcpJsonMapper(
          JsonMappers.LENIENT.copy().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS));

  /** Leaves the validation to {@link Tools}, whose errors have a code and suggest corrections. */
  static final JsonSchemaValidator NO_VALIDATION =
      (schema, value) -> JsonSchemaValidator.ValidationResponse.asValid(null);

  private SdkJson() {}
}
