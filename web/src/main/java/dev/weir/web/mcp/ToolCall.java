package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One call of a tool.
 *
 * @param arguments valid for the tool's schema, and with its defaults
 * @param disconnected completes if the client closes the connection before it has the response
 */
record ToolCall(Caller caller, JsonNode arguments, CompletionStage<?> disconnected) {

  /** Returns a string argument that is required or has a default. */
  String text(String name) {
    return arguments.required(name).textValue();
  }

  /** Returns an optional string argument, or null if it was omitted. */
  @Nullable String findText(String name) {
    return arguments.path(name).textValue();
  }

  /** Returns an integer argument that is required or has a default. */
  int integer(String name) {
    return arguments.required(name).intValue();
  }
}
