package dev.weir.engine.gateway.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.QueryCanceller;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class TrackedQueryTest {
  private static final int ROUNDS = 5_000;

  @Test
  void shouldDeliverFinalStatusToSubscriberRacingWithCompletion() throws Exception {
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        ExecutorService other = Executors.newSingleThreadExecutor()) {
      for (int round = 0; round < ROUNDS; round++) {
        TrackedQuery query = query(timer);
        List<QueryState> received = new CopyOnWriteArrayList<>();
        CountDownLatch followed = new CountDownLatch(1);
        Future<?> ending =
            other.submit(
                () -> {
                  followed.await();
                  query.succeed(null);
                  return null;
                });
        query.follow(
            status -> {
              received.add(status.state());
              followed.countDown();
              while (!query.status().state().isFinal()) {
                Thread.onSpinWait();
              }
            });
        ending.get();

        assertThat(received).isNotEmpty().endsWith(QueryState.SUCCEEDED);
        assertThat(received).filteredOn(QueryState::isFinal).hasSize(1);
      }
    }
  }

  @Test
  void shouldNotifySubscribersOnlyWhenProgressChanges() {
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      TrackedQuery query = query(timer);
      List<Double> received = new CopyOnWriteArrayList<>();
      query.follow(status -> received.add(status.stats().percent()));
      query.publishProgress();
      assertThat(received).as("updates while the query is queued").hasSize(1);

      query.moveTo(QueryState.RUNNING);
      query.meter().percent(10);
      for (int tick = 0; tick < 5; tick++) {
        query.publishProgress();
      }
      query.meter().percent(20);
      query.publishProgress();
      query.succeed(null);
      query.publishProgress();

      assertThat(received).containsExactly(-1.0, -1.0, 10.0, 20.0, 100.0);
    }
  }

  private static TrackedQuery query(ScheduledExecutorService timer) {
    Caller ann = TestingCallers.user("", "ann", "Ann");
    QueryRequest request =
        QueryRequest.of(ann, "SELECT 1", new Origin(Origin.Kind.REST, null, null));
    Instant now = Instant.now();
    QueryContext context = new QueryContext("q", request, now, now.plusSeconds(1));
    ClusterLimits limits = new ClusterLimits("default", null, new EngineConfig.Admission(1, 1, 1));
    return new TrackedQuery(
        context,
        context.request().sql(),
        limits,
        new QueryCanceller(timer),
        new StatementUsage(),
        last -> {});
  }
}
