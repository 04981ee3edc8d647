package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.report.document.Document;
import java.util.Base64;

/**
 * The result of a tool call.
 *
 * @param json the protocol's {@code CallToolResult}, with the fields that all revisions share
 */
record ToolResult(ObjectNode json) {

  /** Returns a value as structured content, and as text for clients that read only text. */
  static ToolResult of(Object value) {
    JsonNode tree = JsonMappers.STRICT.valueToTree(value);
    ObjectNode json = JsonMappers.STRICT.createObjectNode().put("isError", false);
    json.putArray("content").addObject().put("type", "text").put("text", tree.toString());
    json.set("structuredContent", tree);
    return new ToolResult(json);
  }

  /** Returns a failure as a result, so that the assistant sees it and can correct the call. */
  static ToolResult failed(WeirException failure) {
    ObjectNode body = JsonMappers.STRICT.valueToTree(ErrorBody.of(failure, null));
    body.withObjectProperty("error").removeNulls();
    return new ToolResult(of(body).json().put("isError", true));
  }

  /** Returns a copy with an image. */
  ToolResult withImage(Document image) {
    ObjectNode copy = json.deepCopy();
    // Some clients pass only the structured content to the assistant if there is any.
    copy.remove("structuredContent");
    copy.withArrayProperty("content")
        .addObject()
        .put("type", "image")
        .put("mimeType", image.type())
        .put("data", Base64.getEncoder().encodeToString(image.bytes()));
    return new ToolResult(copy);
  }
}
