package dev.weir.engine.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the functions that return the names of the catalog and the default namespace. */
class CurrentCatalogIT {
  private static final String NAMES =
      "SELECT current_database(), current_catalog, current_schema, current_schema()";

  @TempDir Path folder;

  @Test
  void shouldReturnTheCatalogAndTheNamespaceOfTheRequest() throws Exception {
    try (TestingNode node = TestingNode.withStatements(folder)) {
      node.administer("CREATE TABLE t AS SELECT 1 AS a");
      node.administer("CREATE VIEW v AS SELECT current_database() AS name FROM t");

      // The second round may be served from the result cache.
      for (String namespace : List.of("default", "sales", "main", "a.b", "sales", "default")) {
        for (String from : List.of("", " FROM weir.default.t")) {
          assertThat(rows(node, namespace, NAMES + from))
              .isEqualTo("weir,weir," + namespace + "," + namespace);
        }
      }
      assertThat(rows(node, "default", "FROM v")).isEqualTo("weir");
      assertThat(rows(node, "sales", "SELECT weir.default.t.a FROM default.t")).isEqualTo("1");
      assertThat(
              rows(
                  node,
                  "default",
                  "SELECT table_name FROM information_schema.tables WHERE table_catalog ="
                      + " current_database() AND table_schema = current_schema() ORDER BY 1"))
          .isEqualTo("t,v");
    }
  }

  private static String rows(TestingNode node, String namespace, String sql) {
    QueryRequest plain = TestingEngine.request(sql);
    QueryRequest request =
        new QueryRequest(
            plain.caller(),
            sql,
            List.of(),
            List.of(),
            namespace,
            plain.origin(),
            null,
            null,
            0,
            0,
            true);
    return TestingNode.json(node.run(request)).replaceAll("[\\[\\]\"]", "");
  }
}
