package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.component.WeirVersion;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Serves the protocol revisions up to 2025-11-25, whose clients begin with {@code initialize}. The
 * response names no session, so any web server can serve the next request. Thread-safe.
 */
final class LegacyProtocol {
  private final McpStatelessServerHandler handler;
  private final List<String> versions;

  LegacyProtocol(Tools tools) {
    Transport transport = new Transport();
    McpServer.StatelessSyncSpecification server =
        McpServer.sync(transport)
            .serverInfo(Tools.SERVER_NAME, WeirVersion.CURRENT)
            .instructions(Tools.INSTRUCTIONS)
            .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
            .jsonMapper(SdkJson.MAPPER)
            .jsonSchemaValidator(SdkJson.NO_VALIDATION)
            .addToolFilter((context, tool) -> tools.isListed(tool.name()))
            // Tools run on the request's virtual thread, which has its trace context.
            .immediateExecution(true);
    for (JsonNode definition : tools.definitions()) {
      server.toolCall(
          SdkJson.MAPPER.convertValue(definition, McpSchema.Tool.class),
          (context, call) -> call(tools, context, call));
    }
    var unused = server.build();
    this.handler = Objects.requireNonNull(transport.handler);
    this.versions = transport.protocolVersions();
  }

  private static McpSchema.CallToolResult call(
      Tools tools, McpTransportContext context, McpSchema.CallToolRequest call) {
    ToolResult result = tools.call(McpRequest.of(context), call.name(), call.arguments());
    return SdkJson.MAPPER.convertValue(result.json(), McpSchema.CallToolResult.class);
  }

  boolean supports(String version) {
    return versions.contains(version);
  }

  McpResponse handle(McpRequest request, JsonRpc.JSONRPCRequest message) {
    McpSchema.JSONRPCRequest legacy =
        new McpSchema.JSONRPCRequest(
            message.jsonrpc(), message.method(), message.id(), message.params());
    Mono<McpSchema.JSONRPCResponse> response;
    try {
      if (message.method().equals(McpSchema.METHOD_INITIALIZE)) {
        // The SDK would report malformed params of this method as an internal error.
        Objects.requireNonNull(
            SdkJson.MAPPER.convertValue(message.params(), McpSchema.InitializeRequest.class));
      }
      response = handler.handleRequest(request.toContext(), legacy);
    } catch (RuntimeException e) {
      // The SDK decodes the parameters here, without checking them, and runs the tool later.
      return McpResponse.malformed(
          message.id(),
          McpSchema.ErrorCodes.INVALID_PARAMS,
          "The params are not valid for " + message.method() + ".");
    }
    return McpResponse.of(McpResponse.OK, Objects.requireNonNull(response.block()));
  }

  /** Receives the SDK's request handler. The SDK's own HTTP transports need a servlet container. */
  private static final class Transport implements McpStatelessServerTransport {
    private @Nullable McpStatelessServerHandler handler;

    @Override
    public void setMcpHandler(McpStatelessServerHandler built) {
      handler = built;
    }

    @Override
    public Mono<Void> closeGracefully() {
      return Mono.empty();
    }
  }
}
