package dev.weir.queue.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.Topics;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The contract on MySQL or MariaDB. A subclass selects the server and calls {@link #openOn}. */
abstract class InnoDbCoordinationContractTest extends CoordinationContractTest {
  private static MetadataDatabase database;

  static void openOn(TestingMySqlServer server) throws SQLException {
    database = MetadataDatabase.open(server.config(server.createDatabase()));
  }

  @AfterAll
  static void closeDatabase() {
    // Null if the server is not installed.
    if (database != null) {
      database.close();
      database = null;
    }
  }

  @Override
  protected Coordination open(QueueLimits limits) {
    return new DatabaseCoordination(database, limits);
  }

  @Override
  protected void clear() {
    database.transact(
        connection ->
            JdbcStatements.update(connection, "DELETE FROM job")
                + JdbcStatements.update(connection, "DELETE FROM held_lock"));
  }

  @Test
  void shouldDeliverEveryMessageOfConcurrentPublishers() throws Exception {
    Set<String> received = ConcurrentHashMap.newKeySet();
    CountDownLatch pending = new CountDownLatch(400);
    try (Coordination coordination = open(QueueLimits.standard());
        Topics.Subscription _ =
            coordination
                .topics()
                .subscribe(
                    "many",
                    message -> {
                      received.add(message);
                      pending.countDown();
                    })) {
      try (ExecutorService publishers = Executors.newFixedThreadPool(8)) {
        IntStream.range(0, 400)
            .forEach(i -> publishers.execute(() -> coordination.topics().publish("many", "m" + i)));
      }

      assertThat(pending.await(1, TimeUnit.MINUTES)).isTrue();
      assertThat(received).hasSize(400);
    }
  }
}
