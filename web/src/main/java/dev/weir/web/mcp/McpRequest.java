package dev.weir.web.mcp;

import dev.weir.contracts.caller.Caller;
import io.modelcontextprotocol.common.McpTransportContext;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated HTTP request to the MCP server, without its body.
 *
 * @param headers returns the value of a header, with commas between repeated values, or null
 * @param disconnected completes if the client closes the connection before it has the response
 */
public record McpRequest(
    Caller caller, Function<String, @Nullable String> headers, CompletionStage<?> disconnected) {
  private static final String CONTEXT_KEY = McpRequest.class.getName();

  /** Returns the request that {@link #toContext} stored. */
  static McpRequest of(McpTransportContext context) {
    return (McpRequest) context.get(CONTEXT_KEY);
  }

  /** Returns the context in which the SDK passes this request to a tool. */
  McpTransportContext toContext() {
    return McpTransportContext.create(Map.of(CONTEXT_KEY, this));
  }

  @Nullable String header(String name) {
    return headers.apply(name);
  }
}
