package dev.weir.database.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class TeamRelocationTest {
  @Test
  void shouldMoveOnlyTheContentOfTheWarehousesNamespace() {
    List<ObjectNode> rows = List.of(row("platform~sales"), row("red~sales"));
    ContentRelocator relocator = new ContentRelocator("restored", null);
    rows.forEach(relocator::observe);

    assertThat(relocator.plan()).singleElement().asString().contains("platform to restored");
    assertThat(rows)
        .allMatch(row -> relocator.relocate("content", row))
        .map(row -> row.path("slug").asText())
        .containsExactly("restored~sales", "red~sales");
  }

  private static ObjectNode row(String slug) {
    ObjectNode resource = JsonNodeFactory.instance.objectNode();
    resource.withObject("/metadata/annotations").put("weir.dev/managed-by", "resource");
    resource.withObject("/spec/warehouseRef").put("namespace", "platform");
    return JsonNodeFactory.instance
        .objectNode()
        .put("slug", slug)
        .put("resource", resource.toString());
  }
}
