package dev.weir.engine.execution.explain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the lines of {@link ExplainOutput} to one JSON document, so that both formats disclose
 * the same. The outline is PostgreSQL's. Stateless.
 */
public final class JsonPlan {
  private static final int INDENT = 2;

  private JsonPlan() {}

  /** Returns the document. */
  public static String of(List<String> lines) {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    List<ObjectNode> open = new ArrayList<>();
    for (String line : lines) {
      String text = line.stripLeading();
      int depth = (line.length() - text.length()) / INDENT;
      if (line.equals("Tables:")) {
        document.putArray("Tables");
      } else if (depth > 0 && document.has("Tables")) {
        document.withArrayProperty("Tables").add(text);
      } else if (depth == 0 && !document.isEmpty()) {
        document.withArrayProperty("Notes").add(text);
      } else {
        open.subList(depth, open.size()).clear();
        ObjectNode node =
            depth == 0
                ? document.putObject("Plan")
                : open.getLast().withArrayProperty("Plans").addObject();
        String type = text.split("\\W", 2)[0];
        node.put("Node Type", type);
        node.put("Detail", text.substring(type.length()).replaceFirst("^:", "").strip());
        open.add(node);
      }
    }
    return JsonNodeFactory.instance.arrayNode().add(document).toString();
  }
}
