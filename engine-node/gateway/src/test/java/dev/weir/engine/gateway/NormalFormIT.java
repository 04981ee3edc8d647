package dev.weir.engine.gateway;

import static dev.weir.engine.testing.TestingNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which statements share a result cache entry, and that such statements have identical
 * results.
 */
@Timeout(60)
class NormalFormIT {
  @TempDir static Path root;
  private static TestingNode node;

  @BeforeAll
  static void start() throws Exception {
    node = new TestingNode(root);
    node.warehouse()
        .table(
            "t",
            NestedField.required(1, "id", Types.LongType.get()),
            NestedField.optional(2, "Name", Types.StringType.get()),
            NestedField.optional(
                3, "s", Types.StructType.of(NestedField.optional(4, "x", Types.LongType.get()))));
    node.warehouse()
        .insert("t", "VALUES (1::BIGINT, 'a', {'x': 5::BIGINT}), (2, 'b', {'x': 6::BIGINT})");
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT id FROM t WHERE id > 0 | select ID  from T where ID>0 -- the same
          SELECT o.id FROM t o ORDER BY o.id | SELECT t.id FROM t ORDER BY t.id
          SELECT a.id FROM t a JOIN t b ON a.id = b.id + 1 | SELECT x.id FROM t x JOIN t y ON x.id = y.id + 1
          SELECT sum(id) AS n FROM t | SELECT SUM(ID) AS n FROM T AS every_one
          SELECT sum(o.id) AS n FROM t AS o WHERE o.id < 9 | SELECT sum(p.ID) AS n FROM t AS p WHERE p.id < 9
          SELECT o.* FROM t o | SELECT p.* FROM t p
          SELECT id FROM t WHERE id IN (SELECT q.id FROM t q) | SELECT id FROM t WHERE id IN (SELECT r.id FROM t r)
          """)
  void shouldShareCacheEntryBetweenEquivalentStatements(String first, String second) {
    QueryHandle firstRun = node.run(first);
    QueryHandle again = node.run(second);

    assertThat(again.status().stats().cacheHit()).isTrue();
    assertSameAsUncached(again, second);
    assertThat(json(again)).isEqualTo(json(firstRun));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT o.id + 1 FROM t o | SELECT p.id + 1 FROM t p
          SELECT id + 2 FROM t | SELECT ID + 2 FROM t
          SELECT sum(id) FROM t | SELECT sum(Id) FROM t
          SELECT s.x FROM t s | SELECT s.x FROM t q
          SELECT o FROM t o | SELECT p FROM t p
          SELECT a.id FROM t a JOIN t b ON a.id < b.id | SELECT b.id FROM t a JOIN t b ON a.id < b.id
          SELECT id AS k FROM t | SELECT id AS K FROM t
          SELECT Name AS v FROM t WHERE Name = 'a' | SELECT Name AS v FROM t WHERE Name = 'A'
          SELECT id AS Foo, foo FROM t | SELECT id AS Foo, FOO FROM t
          SELECT 'o' AS v FROM t o | SELECT 'p' AS v FROM t p
          SELECT (SELECT max(o.id) FROM t o) | SELECT (SELECT max(p.id) FROM t p)
          """)
  void shouldNotShareCacheEntryBetweenDifferentStatements(String first, String second) {
    QueryHandle firstRun = node.run(first);
    QueryHandle other = node.run(second);

    assertThat(other.status().stats().cacheHit()).isFalse();
    assertThat(firstRun.status().columns()).isNotEmpty();
    assertSameAsUncached(other, second);
  }

  @Test
  void shouldNormalizeAStatementAgainAfterItsTableChanged() {
    // Given two statements that differ in an alias
    Table table =
        node.warehouse().table("changing", NestedField.optional(1, "id", Types.LongType.get()));
    node.run("SELECT o.id FROM changing o");
    assertThat(node.run("SELECT p.id FROM changing p").status().stats().cacheHit()).isTrue();

    // When the alias also becomes the name of a column
    table.updateSchema().addColumn("o", Types.LongType.get()).commit();

    // Then
    node.run("SELECT o.id FROM changing o");
    assertThat(node.run("SELECT p.id FROM changing p").status().stats().cacheHit()).isFalse();
  }

  private static void assertSameAsUncached(QueryHandle result, String sql) {
    QueryRequest plain = TestingEngine.request(sql);
    QueryHandle alone =
        node.run(
            new QueryRequest(
                plain.caller(),
                sql,
                plain.parameters(),
                plain.filters(),
                plain.defaultNamespace(),
                plain.origin(),
                plain.cluster(),
                plain.asOf(),
                plain.timeoutMillis(),
                plain.rowsMax(),
                false));
    assertThat(result.status().columns()).isEqualTo(alone.status().columns());
    assertThat(json(result)).isEqualTo(json(alone));
  }
}
