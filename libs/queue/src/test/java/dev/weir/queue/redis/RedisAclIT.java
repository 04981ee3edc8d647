package dev.weir.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.LeftoverJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against Redis 7, as a user with only the documented ACL rules. */
@Tag("long")
class RedisAclIT extends CoordinationContractTest {
  @TempDir static Path folder;
  private static TestingRedis server;
  private static MetadataDatabase database;

  @BeforeAll
  static void startServer() throws Exception {
    server = TestingRedis.startInstalled(folder, "--appendonly", "no");
    server.require(documentedRules());
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder.resolve("db")));
  }

  @AfterAll
  static void stopServer() throws Exception {
    if (server != null) {
      server.close();
      database.close();
    }
  }

  static String documentedRules() throws IOException {
    return Files.readAllLines(Path.of("../..", "docs/operating/redis.md")).stream()
        .filter(line -> line.startsWith("ACL SETUSER"))
        .findFirst()
        .orElseThrow();
  }

  @Override
  protected Coordination open(QueueLimits limits) {
    RedisConfig config =
        RedisConfig.parse("redis://weir:PASSWORD@127.0.0.1:" + server.port() + "/1");
    return new RedisCoordination(config, limits, new LeftoverJobs(database));
  }

  @Override
  protected void clear() {
    server.clear();
  }

  @Test
  void shouldBeHealthyWithoutInfoAndConfig() throws InterruptedException {
    try (Coordination coordination = open(QueueLimits.standard())) {
      assertThat(coordination.jobs().depth().waiting()).isZero();
      RedisDeploymentTest.assertWorks(coordination);
    }
  }
}
