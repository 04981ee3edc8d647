package dev.weir.bench.measurement;

import dev.weir.bench.weir.ThrottlingProxy;
import dev.weir.storage.s3.TestingS3Server;
import java.util.Map;

/**
 * A bucket on an S3 server in this JVM. Weir reaches it directly, or through a simulated network
 * with the latency and bandwidth of a cloud object store.
 */
record BenchBucket(TestingS3Server server, ThrottlingProxy network) implements AutoCloseable {
  static final int LATENCY_MILLIS = 10;
  static final long BYTES_PER_SECOND = 250_000_000;
  private static final String NAME = "weir-bench";

  static BenchBucket start() throws Exception {
    TestingS3Server server = TestingS3Server.start();
    var unused = server.createBucket(NAME, "");
    return new BenchBucket(
        server, new ThrottlingProxy(server.port(), LATENCY_MILLIS, BYTES_PER_SECOND));
  }

  /** Returns the settings for direct access, without the hot tier and rollups. */
  Map<String, String> localSettings() {
    return settings("http://127.0.0.1:" + server.port());
  }

  /**
   * Returns the settings for access through the simulated network, without the hot tier and
   * rollups.
   */
  Map<String, String> remoteSettings() {
    return settings(network.endpoint());
  }

  private static Map<String, String> settings(String endpoint) {
    return Map.ofEntries(
        Map.entry("WEIR_STORAGE_ENDPOINT", endpoint),
        Map.entry("WEIR_STORAGE_BUCKET", NAME),
        Map.entry("AWS_ACCESS_KEY_ID", TestingS3Server.ACCESS_KEY),
        Map.entry("AWS_SECRET_ACCESS_KEY", TestingS3Server.SECRET_KEY),
        Map.entry("WEIR_HOT_BYTES", "0"),
        Map.entry("WEIR_ROLLUP_BYTES", "0"));
  }

  @Override
  public void close() throws Exception {
    try (server) {
      network.close();
    }
  }
}
