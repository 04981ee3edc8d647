package dev.weir.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import dev.weir.engine.trino.TrinoClient;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.iceberg.TestingPublishedTable;
import dev.weir.storage.iceberg.TestingRestCatalog;
import dev.weir.storage.s3.TestingForeignBucket;
import dev.weir.storage.s3.TestingS3Server;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the other scan paths with a foreign table, in a warehouse in a local directory. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForeignScanIT {
  private static final long CACHE_BYTES = 8_000_000;

  private TestingS3Server server;
  private TestingForeignBucket bucket;
  private TestingRestCatalog catalog;
  private TestingPublishedTable table;
  private TestingNode node;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    server = TestingS3Server.start();
    bucket = TestingForeignBucket.create(server);
    catalog = new TestingRestCatalog();
    table = new TestingPublishedTable(bucket, catalog.uri(), "lake", "t", "note");
    TestingForeignBucket.writeSecret(root.resolve("secrets/lake"));
    node =
        TestingNode.withStatements(
            root,
            new TestingIcebergWarehouse(root),
            plain -> plain.withCaches(plain.caches().withFileBytesMax(CACHE_BYTES)));
    node.administer(
        "CREATE CONNECTION lake AS '"
            + bucket.catalogSettings(catalog.uri(), "lake").put("secret", "lake")
            + "'");
  }

  @AfterAll
  void stop() throws Exception {
    node.close();
    catalog.close();
    bucket.close();
    server.close();
  }

  @Test
  void shouldServeFrequentQueriesFromTheHotTierUntilACommit() {
    table.overwrite("SELECT range AS id, 'old' AS note FROM range(1000)");
    QueryRequest query = TestingEngine.uncached("SELECT max(note), max(id) FROM lake.main.t");
    while (node.metrics().getSampleValue("weir_hot_hits_total") == 0) {
      assertThat(TestingNode.json(node.run(query))).isEqualTo("[[\"old\",999]]");
    }

    table.overwrite("SELECT range AS id, 'new' AS note FROM range(1000)");

    assertThat(TestingNode.json(node.run(query))).isEqualTo("[[\"new\",999]]");
  }

  @Test
  void shouldStreamATableThatExceedsTheCacheIntoAJoinWithALocalTable() {
    table.overwrite(
        "SELECT (hash(range) >> 2)::BIGINT * 2 + range % 2 AS id, '' AS note FROM range(1200000)");
    node.administer("CREATE TABLE parities AS SELECT 1 AS parity");

    QueryHandle query =
        node.run("SELECT count(*) FROM lake.main.t JOIN parities ON parity = id % 2");

    assertThat(TestingNode.json(query)).isEqualTo("[[600000]]");
    assertThat(query.status().stats().filesStreamed()).isEqualTo(1);
  }

  @Test
  void shouldReportAFileThatItsOwnerDeleted() throws Exception {
    table.overwrite("SELECT 1::BIGINT AS id, '' AS note");
    bucket
        .store()
        .delete(
            bucket.store().list("lake/", "", 1000).stream()
                .map(ObjectInfo::key)
                .filter(key -> key.endsWith(".parquet"))
                .toList());

    assertThatThrownBy(() -> node.run("FROM lake.main.t"))
        .hasMessageContaining("a file of lake.main.t was deleted or replaced");
  }

  @Test
  void shouldNotMixCachedColumnsWithThoseOfAnOverwrittenFile() throws Exception {
    List<ObjectInfo> before = bucket.store().list("lake/t/data/", "", 1000);
    table.overwrite("SELECT range AS id, md5(range::VARCHAR) AS note FROM range(50000)");
    ObjectInfo file =
        bucket.store().list("lake/t/data/", "", 1000).stream()
            .filter(each -> !before.contains(each))
            .findAny()
            .orElseThrow();
    assertThat(TestingNode.json(node.run("SELECT avg(id) FROM lake.main.t")))
        .isEqualTo("[[24999.5]]");

    byte[] content = bucket.store().readRange(file.key(), 0, (int) file.size());
    content[content.length / 2] ^= 1;
    bucket.put(file.key(), content);

    assertThat(TestingNode.json(node.run("SELECT avg(id + 1) FROM lake.main.t")))
        .isEqualTo("[[25000.5]]");
    assertThatThrownBy(() -> node.run("FROM lake.main.t"))
        .hasMessageContaining("a file of lake.main.t was overwritten without a commit");
  }

  @Test
  void shouldResolveFullyQualifiedColumns() {
    long snapshot = table.overwrite("SELECT range AS id, '' AS note FROM range(3)");
    node.administer("CREATE VIEW qualified AS SELECT lake.main.t.id FROM lake.main.t");

    for (String sql :
        List.of(
            "SELECT /* é */ lake.main.t.id FROM lake.main.t WHERE \"LAKE\".main.t.id = 2",
            "SELECT max(weir.lake.main.t.id) FROM lake.main.t AT (VERSION => " + snapshot + ")",
            "SELECT id FROM lake.main.t WHERE EXISTS (FROM (SELECT 2 id) t WHERE lake.main.t.id = 2)",
            "FROM qualified WHERE id = 2")) {
      assertThat(TestingNode.json(node.run(sql))).as(sql).isEqualTo("[[2]]");
    }
  }

  @Test
  void shouldShowTheDefinitionOfATable() {
    assertThat(TestingNode.json(node.administer("SHOW CREATE TABLE lake.main.t")))
        .contains("CREATE TABLE lake.main.t (", "id BIGINT", "note VARCHAR");
  }

  @Test
  void shouldRefuseTheTableOnTrino() {
    String sql = "SELECT * FROM lake.main.t";
    QueryContext context = TestingEngine.context(TestingEngine.request(sql));
    try (TrinoClient trino = new TrinoClient(node.node().trinoAccess(), null)) {
      ParsedStatement statement = trino.parse(sql);
      Resolution resolution = node.node().sessions().resolve(context, statement);

      assertThatThrownBy(() -> trino.check(context, statement, resolution))
          .hasMessageContaining("lake.main.t is a table of a connection");
    }
  }
}
