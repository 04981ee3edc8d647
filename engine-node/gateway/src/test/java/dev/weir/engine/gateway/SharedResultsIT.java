package dev.weir.engine.gateway;

import static dev.weir.engine.testing.TestingNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryHandle;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a result cached by one gateway is available to other gateways and after a restart. */
@Timeout(60)
class SharedResultsIT {
  private static final String EVERY_TYPE =
      """
      SELECT id, s, id / 4 AS d, (id / 100)::DECIMAL(9, 2) AS n, [id, NULL] AS l, {'a': s} AS r,
             MAP {s: id} AS m, TIMESTAMPTZ '2026-01-02 03:04:05+00' AS tz, DATE '2026-01-02' AS day,
             UUID '00000000-0000-0000-0000-000000000007' AS u, 'x'::BLOB AS b, s = 'a' AS t
      FROM t ORDER BY id""";

  @TempDir Path root;
  private TestingIcebergWarehouse warehouse;
  private TestingNode first;
  private TestingNode second;

  @BeforeEach
  void start() throws Exception {
    warehouse = new TestingIcebergWarehouse(root);
    warehouse.table(
        "t",
        NestedField.required(1, "id", Types.LongType.get()),
        NestedField.optional(2, "s", Types.StringType.get()));
    warehouse.insert("t", "VALUES (1::BIGINT, 'a'), (2, 'b'), (3, 'c')");
    first = node("first");
  }

  private TestingNode node(String name) throws IOException {
    return new TestingNode(
        Files.createDirectories(root.resolve(name)), warehouse, config -> config);
  }

  @AfterEach
  void stop() throws Exception {
    first.close();
    if (second != null) {
      second.close();
    }
  }

  private List<ObjectInfo> shared() throws IOException {
    return warehouse.store().list("results/", "", 10);
  }

  /**
   * Runs a query twice, so that the gateway writes its cached result to the object store, and waits
   * for that asynchronous write.
   */
  private String share(String sql) throws Exception {
    QueryHandle result = first.run(sql);
    assertThat(first.run(sql).status().stats().cacheHit()).isTrue();
    while (shared().isEmpty()) {
      Thread.sleep(10);
    }
    return json(result);
  }

  @Test
  void shouldServeResultCachedByAnotherGateway() throws Exception {
    String result = share(EVERY_TYPE);
    second = node("second");

    QueryHandle again = second.run(EVERY_TYPE);

    assertThat(again.status().stats().cacheHit()).isTrue();
    assertThat(json(again)).isEqualTo(result);
    assertThat(again.status().columns()).isEqualTo(first.run(EVERY_TYPE).status().columns());
    assertThat(second.run(EVERY_TYPE).status().stats().cacheHit())
        .as("cache hit from memory")
        .isTrue();
  }

  @Test
  void shouldNotServeResultFromBeforeCommit() throws Exception {
    String sql = "SELECT count(*) AS n FROM t";
    String before = share(sql);
    warehouse.insert("t", "VALUES (4::BIGINT, 'd')");
    second = node("second");

    QueryHandle after = second.run(sql);

    assertThat(after.status().stats().cacheHit()).isFalse();
    assertThat(json(after)).isEqualTo("[[4]]").isNotEqualTo(before);
  }

  @Test
  void shouldRerunQueryWhenSharedResultIsCorrupt() throws Exception {
    String sql = "SELECT id, s FROM t ORDER BY id";
    String result = share(sql);
    ObjectInfo shared = shared().getFirst();
    byte[] damaged = warehouse.store().readRange(shared.key(), 0, (int) shared.size());
    Arrays.fill(damaged, damaged.length / 2, damaged.length, (byte) 0x5a);
    warehouse.store().put(shared.key(), damaged, PutCondition.NONE);
    second = node("second");

    QueryHandle again = second.run(sql);

    assertThat(again.status().stats().cacheHit()).isFalse();
    assertThat(json(again)).isEqualTo(result);
  }
}
