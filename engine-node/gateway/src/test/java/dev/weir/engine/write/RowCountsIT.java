package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the row counts taken from metadata exclude deleted rows. */
class RowCountsIT {
  @TempDir Path folder;

  @Test
  void shouldSubtractDeletedRows() throws Exception {
    try (TestingNode node =
        TestingNode.withStatements(folder, new TestingIcebergWarehouse(folder), config -> config)) {
      for (int version : List.of(2, 3)) {
        String name = "v" + version;
        node.administer(
            "CREATE TABLE %s PRIMARY KEY (id) WITH (format_version = %s)".formatted(name, version)
                + " AS SELECT range AS id, 0 AS n FROM range(1000)");
        node.administer("DELETE FROM " + name + " WHERE id < 10");
        node.administer("UPDATE " + name + " SET n = 1 WHERE id IN (20, 21)");

        assertThat(column(node, "SHOW FILES FROM " + name, 1))
            .containsExactlyInAnyOrder("988", "2");
        assertThat(TestingNode.json(node.run("EXPLAIN SELECT * FROM " + name)))
            .contains("rows=990/990", "Filter: row is not deleted");

        // This deletion rewrites the file and removes its delete files.
        node.administer("DELETE FROM " + name + " WHERE id >= 500");
        String snapshots = "SHOW SNAPSHOTS FROM " + name;
        assertThat(column(node, snapshots, 6)).containsExactly("1000", "990", "990", "490");
        assertThat(column(node, snapshots, 5)).containsExactly("0", "10", "2", "988");
      }

      new TestingDeletes(node.warehouse(), folder).byValue("v2", List.of(1), "SELECT 20::BIGINT");
      assertThat(column(node, "SHOW SNAPSHOTS FROM v2", 6)).endsWith("null");
      assertThat(column(node, "SHOW FILES FROM v2", 1)).containsOnly("null");
    }
  }

  private static List<String> column(TestingNode node, String sql, int index) throws IOException {
    List<String> values = new ArrayList<>();
    new ObjectMapper()
        .readTree(TestingNode.json(node.run(sql)))
        .forEach(row -> values.add(row.get(index).asText()));
    return values;
  }
}
