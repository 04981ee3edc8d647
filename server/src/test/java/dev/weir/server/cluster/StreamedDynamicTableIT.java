package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.storage.s3.TestingS3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Refreshes a dynamic table whose source does not fit in the file cache. */
@Tag("long")
class StreamedDynamicTableIT {
  private static final long CACHE_BYTES = 400_000;
  private static final String QUERY =
      "SELECT id % 5 AS g, count(*) AS c, sum(length(text)) AS s FROM big GROUP BY 1";
  private static final String INSERT =
      "INSERT INTO big SELECT range, md5(range::VARCHAR) FROM range(%d, %d)";

  @Test
  void shouldRefreshFullyAndIncrementally(@TempDir Path root) throws Exception {
    EngineConfig plain = EngineConfig.defaults(root.resolve("node"), 2, 256L << 20);
    EngineConfig config =
        plain.withCaches(plain.caches().withFileBytesMax(CACHE_BYTES).withHotBytesMax(0));
    try (TestingS3Server s3 = TestingS3Server.start();
        TestingRestWarehouse warehouse =
            new TestingRestWarehouse(root, bucket(s3, root), Map.of());
        TestingDynamicGateway gateway =
            new TestingDynamicGateway(warehouse, root.resolve("node"), config, false)) {
      gateway.run(
          "CREATE TABLE big (id BIGINT, text VARCHAR) WITH (row_group_rows = 4096)",
          INSERT.formatted(0, 50_000),
          "CREATE DYNAMIC TABLE sums TARGET_LAG = '1 day' AS " + QUERY,
          INSERT.formatted(50_000, 100_000));
      double created = streamed(gateway);

      assertThat(gateway.refresh("sums")).contains("INCREMENTAL");

      assertThat(created).isGreaterThan(CACHE_BYTES);
      assertThat(streamed(gateway) - created).isGreaterThan(CACHE_BYTES);
      assertThat(gateway.rows("SELECT DISTINCT c, s::INT FROM sums")).isEqualTo("[[20000,640000]]");

      gateway.run("DELETE FROM big WHERE id % 1000 = 0");

      assertThat(gateway.refresh("sums")).contains("FULL");
      assertThat(gateway.rows("SELECT sum(c)::INT FROM sums")).isEqualTo("[[99900]]");
      assertThat(gateway.difference("sums", QUERY)).isEqualTo("[]");
    }
  }

  /** Returns a bucket whose credentials are in files, where the catalog's client finds them too. */
  private static StorageConfig bucket(TestingS3Server s3, Path root) throws IOException {
    Path keys = Files.createDirectories(root.resolve("keys"));
    Files.writeString(keys.resolve("access-key-id"), TestingS3Server.ACCESS_KEY);
    Files.writeString(keys.resolve("secret-access-key"), TestingS3Server.SECRET_KEY);
    StorageConfig.S3 bucket = s3.createBucket("tables", "");
    return StorageConfig.s3(
        new StorageConfig.S3(
            bucket.endpoint(),
            bucket.region(),
            bucket.bucket(),
            "",
            true,
            "file:" + keys,
            2_000,
            10_000,
            2,
            bucket.partBytes(),
            0,
            null,
            null));
  }

  private static double streamed(TestingDynamicGateway gateway) {
    return gateway.metrics().getSampleValue("weir_file_cache_streamed_bytes_total");
  }
}
