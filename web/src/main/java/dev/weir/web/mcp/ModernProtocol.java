package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.component.WeirVersion;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import io.modelcontextprotocol.modern.server.transport.McpHeaderDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves the protocol revision 2026-07-28, which has no handshake: every request names its
 * revision. Thread-safe.
 */
final class ModernProtocol {
  static final String VERSION_HEADER = "MCP-Protocol-Version";

  /** Clients do not cache the tool list, because a change of the Warehouse changes it. */
  private static final long LIST_TTL_MILLIS = 0;

  private final McpServer server;

  ModernProtocol(Tools tools) {
    this.server =
        McpServer.builder()
            .serverInfo(
                McpSchema.Implementation.builder(Tools.SERVER_NAME, WeirVersion.CURRENT).build())
            .instructions(Tools.INSTRUCTIONS)
            .jsonMapper(SdkJson.MAPPER)
            .feature(
                ToolsFeature.ofSync(
                    new Repository(tools),
                    SdkJson.MAPPER,
                    SdkJson.NO_VALIDATION,
                    LIST_TTL_MILLIS,
                    McpSchema.CacheScope.PRIVATE))
            .build();
  }

  /** Returns the revision that the body names, or null, as for every request of a legacy client. */
  static @Nullable Object findVersion(JsonRpc.JSONRPCRequest message) {
    return member(member(message.params(), "_meta"), McpSchema.MetaKeys.PROTOCOL_VERSION);
  }

  private static @Nullable Object member(@Nullable Object object, String name) {
    return object instanceof Map<?, ?> map ? map.get(name) : null;
  }

  McpResponse handle(McpRequest request, JsonRpc.JSONRPCRequest message) {
    String header = findMismatchedHeader(request, message);
    if (header != null) {
      return McpResponse.malformed(
          message.id(),
          McpSchema.ErrorCodes.HEADER_MISMATCH,
          "The header " + header + " is missing or differs from the body of the request.");
    }
    return switch (Objects.requireNonNull(
        server.handleBlocking(request.toContext(), message).block())) {
      case McpTransportResponse.Result result -> McpResponse.of(McpResponse.OK, result.response());
      case McpTransportResponse.Error error ->
          McpResponse.of(status(error.response().error().code()), error.response());
      default -> throw new IllegalStateException("no tool streams its response");
    };
  }

  /** A proxy may authorize a request by these headers, so they must agree with the body. */
  private static @Nullable String findMismatchedHeader(
      McpRequest request, JsonRpc.JSONRPCRequest message) {
    if (!Objects.equals(findVersion(message), request.header(VERSION_HEADER))) {
      return VERSION_HEADER;
    }
    if (!message.method().equals(request.header("Mcp-Method"))) {
      return "Mcp-Method";
    }
    String name = request.header("Mcp-Name");
    if (message.method().equals(McpSchema.METHOD_TOOLS_CALL)
        && member(message.params(), "name") instanceof String tool
        && (name == null || !tool.equals(McpHeaderDecoder.decodeValue(name)))) {
      return "Mcp-Name";
    }
    return null;
  }

  private static int status(int errorCode) {
    return switch (errorCode) {
      case McpSchema.ErrorCodes.METHOD_NOT_FOUND -> McpResponse.NOT_FOUND;
      case McpSchema.ErrorCodes.INTERNAL_ERROR -> McpResponse.OK;
      default -> McpResponse.BAD_REQUEST;
    };
  }

  private static final class Repository implements McpSyncToolRepository {
    private final Tools tools;
    private final Map<String, McpSyncTool> byName = new LinkedHashMap<>();

    Repository(Tools tools) {
      this.tools = tools;
      for (JsonNode definition : tools.definitions()) {
        McpSchema.Tool tool = SdkJson.MAPPER.convertValue(definition, McpSchema.Tool.class);
        byName.put(tool.name(), McpSyncTool.of(tool, this::call));
      }
    }

    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
      return ToolsPage.of(
          byName.values().stream()
              .map(McpSyncTool::definition)
              .filter(tool -> tools.isListed(tool.name()))
              .toList());
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
      return byName.get(name);
    }

    private McpSyncResponse<McpSchema.CallToolOutcome> call(
        McpRequestContext context, McpSchema.CallToolRequest call) {
      ToolResult result =
          tools.call(McpRequest.of(context.transportContext()), call.name(), call.arguments());
      return McpSyncResponse.result(
          SdkJson.MAPPER.convertValue(result.json(), McpSchema.CallToolResult.class));
    }
  }
}
