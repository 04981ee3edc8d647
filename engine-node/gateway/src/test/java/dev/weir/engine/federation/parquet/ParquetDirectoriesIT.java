package dev.weir.engine.federation.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import dev.weir.storage.azure.TestingAzurite;
import dev.weir.storage.s3.TestingForeignBucket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files of a real S3 server form a table, and what happens when they change. */
@Timeout(180)
class ParquetDirectoriesIT {
  private static final byte[] TEXT = "not Parquet".getBytes(StandardCharsets.UTF_8);

  @TempDir static Path folder;
  private static TestingDirectories lake;
  private static TestingForeignBucket bucket;

  /** A file with one row, whose {@code id} is 1. */
  private static byte[] oneRow;

  @BeforeAll
  static void start() throws Exception {
    lake = new TestingDirectories(folder, 1L << 30);
    bucket = lake.bucket;
    bucket.writeParquet("one.parquet", "SELECT 1 id");
    oneRow = bucket.store().readRange("one.parquet", 0, 10_000);
  }

  @AfterAll
  static void stop() throws Exception {
    lake.close();
  }

  private static void put(byte[] content, String prefix, String... keys) {
    Stream.of(keys).forEach(key -> bucket.put(prefix + "/" + key, content));
  }

  private static String count(String table) {
    return lake.rows("SELECT count(id) FROM " + table);
  }

  @Test
  void shouldFetchOnlyTheFilesOfOneOfAThousandPartitions() {
    IntStream.range(0, 1_000).parallel().forEach(i -> put(oneRow, "many/t/p=" + i, "a.parquet"));
    put(oneRow, "many/t/p=999", "b.parquet");
    lake.connect("many");
    Set<String> fetched = ConcurrentHashMap.newKeySet();
    lake.server.onRead(fetched::add);
    // Other settings share no memory with the former ones, like another gateway.
    lake.connect("many", bucket.bucketSettings("many").put("timeoutSeconds", 200));

    assertThat(lake.rows("FROM many.main.t WHERE p = 999")).isEqualTo("[[1,999],[1,999]]");

    assertThat(fetched)
        .filteredOn(key -> key.startsWith("many/"))
        .containsExactlyInAnyOrder("many/t/p=999/a.parquet", "many/t/p=999/b.parquet");
  }

  @Test
  void shouldDiscoverTablesAndSkipMarkersAndTemporaryFiles() {
    put(
        oneRow,
        "found",
        "a.parquet",
        "t/a.snappy.parquet",
        "t/000000_0",
        "t/part-00000.c000",
        "t/sub/a.parquet",
        "t2/_p%20q=1/deep/000000_0",
        "x.db/Odd Name/a.parq",
        "main/t/a.parquet");
    put(
        oneRow,
        "found/t",
        "_temporary/0/a.parquet",
        ".spark-staging-1/a.parquet",
        "_metadata",
        ".a.parquet",
        "b.parquet.tmp",
        "c.parquet._COPYING_");
    put(
        TEXT,
        "found",
        "t/_SUCCESS",
        "t/README.md",
        "t/a.parquet.crc",
        "logs/2024-01-01",
        "csv/p=1/a.csv");
    put(new byte[0], "found/t", "empty.parquet", "sub_$folder$");
    bucket.writeParquet("found/t2/schema.parquet", "SELECT '' id WHERE false");

    assertThat(lake.connect("found")).isEqualTo(6);

    assertThat(count("found.main.t2 WHERE \"_p q\" = 1")).isEqualTo("[[1]]");
    assertThat(count("found.main.t")).isEqualTo("[[3]]");
    for (String table :
        List.of("main._root", "t.sub", "main.t2", "main.\"x.db/Odd Name\"", "main.\"main/t\"")) {
      assertThat(count("found." + table)).as(table).isEqualTo("[[1]]");
    }
  }

  @Test
  void shouldReadDeclaredTablesAtAnyDepth() {
    put(
        oneRow,
        "named",
        "raw/2024/01/a.parquet",
        "raw/2025/a.parquet",
        "raw2/a.parquet",
        "delta/p=1/a.parquet");
    put(TEXT, "named", "delta/_delta_log/0.json");
    ObjectNode settings = bucket.bucketSettings("named");
    ArrayNode tables = settings.withArray("/bucket/tables");
    tables.addObject().put("schema", "web").put("name", "events").put("path", "raw");
    tables.addObject().put("name", "part").put("path", "delta/p=1");
    tables.addObject().put("name", "later");

    assertThat(lake.connect("named", settings)).isEqualTo(3);

    assertThat(count("named.web.events")).isEqualTo("[[2]]");
    lake.assertFails("FROM named.main.part", ErrorCode.STATEMENT_NOT_SUPPORTED, "Delta Lake");
    lake.assertFails("FROM named.main.later", ErrorCode.TABLE_NOT_FOUND, "no Parquet files");
    put(oneRow, "named", "later/a.parquet");
    assertThat(count("named.main.later")).isEqualTo("[[1]]");
  }

  @Test
  void shouldRefuseEachDirectoryThatIsNoPlainTable() {
    put(
        oneRow,
        "bad",
        "delta/a.parquet",
        "hudi/2024/a.parquet",
        "hive/p=1/base_0000002/000000_0",
        "hive/p=1/delta_0000001_0000001_0000/000000_0",
        "iceberg/data/p=1/a.parquet",
        "ragged/p=1/a.parquet",
        "ragged/q=1/a.parquet",
        "other/p=1/a.parquet",
        "good/a.parquet");
    put(
        TEXT,
        "bad",
        "delta/_delta_log/0.json",
        "hudi/.hoodie/hoodie.properties",
        "iceberg/metadata/v1.metadata.json",
        "other/p=2/b.orc");
    put(Arrays.copyOf(oneRow, oneRow.length - 1), "bad", "cut/a.parquet");

    assertThat(lake.connect("bad")).isEqualTo(8);

    for (String format : List.of("Delta", "Hive", "Hudi", "Iceberg")) {
      lake.assertFails(
          "FROM bad.main." + format.toLowerCase(Locale.ROOT),
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          format);
    }
    lake.assertFails(
        "FROM bad.main.ragged", ErrorCode.BAD_INPUT_FILE, "different partition columns");
    lake.assertFails("FROM bad.main.other", ErrorCode.BAD_INPUT_FILE, "other/p=*/b.orc");
    lake.assertFails("FROM bad.main.cut", ErrorCode.BAD_INPUT_FILE, "cut/a.parquet");
    assertThat(count("bad.main.good")).isEqualTo("[[1]]");
  }

  @Test
  void shouldShowAReplacedFileThroughEveryCache() {
    String rows = "SELECT range id, %d v FROM range(5000)";
    String sql = "SELECT max(v + p) FROM cached.main.t";
    bucket.writeParquet("cached/t/p=10/a.parquet", rows.formatted(1));
    lake.connect("cached");

    for (int version = 1; version <= 2; version++) {
      bucket.writeParquet("cached/t/p=10/a.parquet", rows.formatted(version));
      String expected = "[[" + (10 + version) + "]]";
      boolean hot;
      do {
        hot = lake.rows("EXPLAIN " + sql).contains(", hot");
        assertThat(lake.rows(sql)).isEqualTo(expected);
        assertThat(TestingNode.json(lake.node.run(TestingEngine.uncached(sql))))
            .isEqualTo(expected);
      } while (!hot);
    }
    // The hot copies have the former types of both columns.
    bucket.writeParquet("cached/t/p=x/a.parquet", "SELECT 0.5::DOUBLE v");
    assertThat(lake.rows("SELECT DISTINCT v, p FROM cached.main.t ORDER BY v"))
        .isEqualTo("[[0.5,\"x\"],[2.0,\"10\"]]");
  }

  @Test
  void shouldFailOnceIfAFileChangesAfterItWasListed() throws IOException {
    put(oneRow, "pinned/t", "p=1/a.parquet", "p=2/a.parquet", "p=3/a.parquet");
    lake.connect("pinned", bucket.bucketSettings("pinned").put("refreshSeconds", 600));
    assertThat(count("pinned.main.t WHERE p = 1")).isEqualTo("[[1]]");

    bucket.writeParquet("pinned/t/p=2/a.parquet", "SELECT 2 id");

    lake.assertFails("FROM pinned.main.t WHERE p = 2", ErrorCode.CORRUPT_DATA_FILE, "replaced");
    assertThat(lake.rows("FROM pinned.main.t WHERE p = 2")).isEqualTo("[[2,2]]");

    bucket.store().delete(List.of("pinned/t/p=3/a.parquet"));

    lake.assertFails("FROM pinned.main.t", ErrorCode.CORRUPT_DATA_FILE, "deleted");
    assertThat(count("pinned.main.t")).isEqualTo("[[2]]");
  }

  @Test
  void shouldListAgainIfAFileIsReplacedBeforeItsFooterIsRead() {
    put(oneRow, "raced/t", "a.parquet");
    lake.connect("raced");
    bucket.writeParquet("raced/t/b.parquet", "SELECT 2 id");
    lake.server.onRead(
        key -> {
          if (key.equals("raced/t/b.parquet")) {
            bucket.put(key, oneRow);
          }
        });

    assertThat(lake.rows("FROM raced.main.t")).isEqualTo("[[1],[1]]");
  }

  @Test
  void shouldRefuseALocationInsideATableFormat() throws Exception {
    for (String prefix : List.of("inside/_delta_log", "inside/p=1/base_0000002")) {
      put(oneRow, prefix, "a.parquet");
      lake.connect("inside", bucket.bucketSettings(prefix));
      lake.assertFails("FROM inside.main._root", ErrorCode.STATEMENT_NOT_SUPPORTED, "is inside");
    }
    put(oneRow, "inside/p=2", "a.parquet");
    var partition = bucket.bucketSettings("inside/p=2");
    lake.connect("inside", partition);
    lake.assertFails("FROM inside.main._root", ErrorCode.STATEMENT_NOT_SUPPORTED, "is a partition");
    partition.withArray("/bucket/tables").addObject().put("name", "t").put("path", "");
    lake.connect("inside", partition);
    lake.assertFails("FROM inside.main.t", ErrorCode.STATEMENT_NOT_SUPPORTED, "is a partition");
    for (String key : List.of("iceberg.schema", "hoodie_min_record_key")) {
      bucket.put(key + "/a.parquet", lake.fileWithFooterKey(key));
      lake.connect("inside", bucket.bucketSettings(key));
      lake.assertFails("FROM inside.main._root", ErrorCode.STATEMENT_NOT_SUPPORTED, "belongs to");
    }
  }

  @Test
  void shouldRefuseADeclaredPartitionOnceItsTableHasALog() {
    put(oneRow, "converted/team=a/t", "p=1/a.parquet");
    var settings = bucket.bucketSettings("converted");
    settings.withArray("/bucket/tables").addObject().put("name", "t").put("path", "team=a/t/p=1");
    lake.connect("converted", settings);
    assertThat(count("converted.main.t")).isEqualTo("[[1]]");

    put(oneRow, "converted/team=a/t", "_delta_log/0.json");

    lake.assertFails("FROM converted.main.t", ErrorCode.STATEMENT_NOT_SUPPORTED, "Delta Lake");
  }

  @Test
  void shouldRefuseWrites() {
    put(oneRow, "fixed/t", "a.parquet");
    lake.connect("fixed");

    for (String sql : List.of("INSERT INTO %s VALUES (2)", "DELETE FROM %s", "DROP TABLE %s")) {
      lake.assertFails(
          sql.formatted("fixed.main.t"), ErrorCode.STATEMENT_NOT_SUPPORTED, "is read-only");
    }
  }

  @Test
  void shouldHidePartitionValuesInTheErrorsOfTheStore() {
    put(oneRow, "failing/t", "owner=ann/a.parquet");
    lake.connect("failing");
    lake.server.onRead(
        key -> {
          if (key.startsWith("failing/")) {
            throw new IllegalArgumentException("refused");
          }
        });

    lake.assertFails("FROM failing.main.t", ErrorCode.UNAVAILABLE, "t/owner=*/a.parquet");
    put(oneRow, "failing/t", "owner=bob/b.parquet");
    lake.assertFails("FROM failing.main.t", ErrorCode.UNAVAILABLE, "t/owner=*/b.parquet");
  }

  @Test
  void shouldReportMissingCredentials() {
    assertThatThrownBy(
            () -> lake.connect("anonymous", bucket.bucketSettings("any").putNull("secret")))
        .hasMessageContaining("denied access");
  }

  @Test
  void shouldReadAnAzureContainer() throws Exception {
    TestingAzurite azurite = TestingAzurite.shared();
    AzureLocation location = azurite.createContainer("lake");
    Files.writeString(
        Files.createDirectories(folder.resolve("secrets/azure")).resolve("accountKey"),
        TestingAzurite.ACCOUNT_KEY);
    try (TestingForeignBucket container =
        new TestingForeignBucket(azurite.open(location), location.endpoint())) {
      container.put("blobs/t/p=a%2Fb/a.parquet", oneRow);
      lake.connect("blobs", container.bucketSettings("blobs").put("secret", "azure"));
      assertThat(lake.rows("FROM blobs.main.t")).isEqualTo("[[1,\"a/b\"]]");

      container.writeParquet("blobs/t/p=a%2Fb/a.parquet", "SELECT 2 id");

      assertThat(lake.rows("SELECT id FROM blobs.main.t")).isEqualTo("[[2]]");
    }
  }

  @Test
  void shouldApplyPoliciesToPartitionColumns() {
    put(oneRow, "guarded/t", "city=Oslo/owner=ann/a.parquet", "city=Rome/owner=bob/a.parquet");
    lake.connect("guarded");
    Policy policy =
        Policy.newBuilder()
            .addPrivileges(Privilege.SELECT)
            .addRowFilters("city = 'Oslo'")
            .putColumnMasks("owner", "'*'")
            .setHash("oslo")
            .build();
    lake.node.warehouse().meta().grant("ada", "guarded.main.t", policy);

    assertThat(lake.rows("FROM guarded.main.t WHERE owner = '*'"))
        .isEqualTo("[[1,\"Oslo\",\"*\"]]");
    assertThat(count("guarded.main.t WHERE owner = 'ann'")).isEqualTo("[[0]]");
    assertThat(lake.rows("EXPLAIN ANALYZE FROM guarded.main.t")).doesNotContain("Rome", "bob");
  }
}
