package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * The acceptance step in which a user without grants runs queries that exceed the memory, spill
 * space or stack of the ComputeCluster {@code limited}, while another user runs small queries
 * there.
 */
final class OversizedQueries {
  private static final String CLUSTER = "limited";
  private static final String OUT_OF_MEMORY = "OUT_OF_MEMORY";

  /** Leaves CPU time to the oversized queries. */
  private static final long PAUSE_MILLIS = 300;

  private OversizedQueries() {}

  private interface Statements {
    void run(AcceptanceRestClient user) throws Exception;
  }

  static void exceedMemoryAndStack(AcceptanceSuite suite) throws Exception {
    besideSmallQueries(suite, "careless", OversizedQueries::computeLargeValues);
  }

  /** The spill limit of the cluster's pod follows from its small volume. */
  static void exceedSpillLimit(AcceptanceSuite suite) throws Exception {
    String sort =
        "SELECT random() a, random(), random(), random(), random(), random() FROM range(14000000) ORDER BY a";
    besideSmallQueries(suite, "sorter", user -> assertFails(user, sort, "spill limit"));
  }

  private static void computeLargeValues(AcceptanceRestClient user) throws Exception {
    assertFails(user, "SELECT list(range) FROM range(20000000)", "RESULT_TOO_LARGE", OUT_OF_MEMORY);
    assertFails(user, "SELECT len(range(1000000000))", OUT_OF_MEMORY);
    assertFails(
        user,
        "SELECT max(length(repeat(range::VARCHAR, 1000000))) FROM range(2000)",
        OUT_OF_MEMORY);
    assertFails(user, "SELECT max(len(range(i, i+100000))) FROM range(2048) t(i)", OUT_OF_MEMORY);
    assertFails(user, "SELECT " + "(".repeat(5000) + "1" + ")".repeat(5000), "1,000 levels");
    assertThat(user.rows(user.submit("SELECT 1" + "+1".repeat(899), CLUSTER)))
        .hasToString("[[900]]");
  }

  private static void besideSmallQueries(AcceptanceSuite suite, String name, Statements statements)
      throws Exception {
    suite.admin.sql("CREATE USER " + name);
    String token =
        suite
            .admin
            .call("POST", "/api/v1/tokens", "{\"user\": \"" + name + "\"}")
            .path("token")
            .asText();
    Map<String, String> restarts = restarts(suite);
    CountDownLatch done = new CountDownLatch(1);
    FutureTask<Integer> small = new FutureTask<>(() -> runSmallQueries(suite.admin, done));
    Thread.ofPlatform().start(small);

    try (AcceptanceRestClient user = AcceptanceRestClient.at(suite.target.web(), token)) {
      statements.run(user);
    } finally {
      done.countDown();
    }

    assertThat(small.get()).isPositive();
    assertThat(restarts(suite))
        .as("container restarts")
        .allSatisfy((pod, count) -> assertThat(restarts.getOrDefault(pod, count)).isEqualTo(count));
  }

  private static void assertFails(AcceptanceRestClient user, String sql, String... anyOf) {
    assertThatThrownBy(() -> user.rows(user.submit(sql, CLUSTER)))
        .isInstanceOf(AssertionError.class)
        .message()
        .containsAnyOf(anyOf);
  }

  /** Returns the number of queries, all of which gave the right result. */
  private static int runSmallQueries(AcceptanceRestClient user, CountDownLatch done)
      throws Exception {
    int count = 0;
    while (!done.await(count == 0 ? 0 : PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
      count++;
      String sql = "SELECT count(*) + " + count + " FROM orders WHERE id <= 100";
      assertThat(
              user.rows(user.submit(sql + " AND id < " + System.currentTimeMillis(), CLUSTER))
                  .at("/0/0")
                  .asInt())
          .isEqualTo(100 + count);
    }
    return count;
  }

  private static Map<String, String> restarts(AcceptanceSuite suite) {
    return suite.target instanceof PodTarget pods ? pods.stack().pods() : Map.of();
  }
}
