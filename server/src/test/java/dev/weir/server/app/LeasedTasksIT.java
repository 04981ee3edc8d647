package dev.weir.server.app;

import static dev.weir.server.app.TestingLog.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.stream.lease.LeasedTasks;
import dev.weir.engine.stream.lease.LeasedWork;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.component.MetaComponent;
import dev.weir.storage.folder.FolderObjectStore;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LeasedTasksIT {
  private static final Duration POLL = Duration.ofMillis(20);

  /** No lease expires during a test. */
  private static final Duration LONG = Duration.ofMinutes(1);

  private final Lifecycle lifecycle = new Lifecycle();
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final AtomicInteger polls = new AtomicInteger();
  private final AtomicInteger failuresLeft = new AtomicInteger();
  private final AtomicBoolean disconnected = new AtomicBoolean();
  private volatile Set<String> names = Set.of();
  private volatile boolean polled = true;
  private Duration outageMax = LONG;
  private MetaComponent meta;

  @BeforeEach
  void start(@TempDir Path root) throws Exception {
    meta =
        lifecycle.add(
            new MetaComponent(
                MetaConfig.single(root.resolve("meta"), MetaConfig.Bootstrap.standard(null)),
                lifecycle.add(FolderObjectStore.open(root.resolve("objects"))),
                root));
  }

  @AfterEach
  void stop() {
    lifecycle.close();
  }

  @Test
  void shouldRunATaskOnOneGatewayAndHandItOverAtShutdown() throws Exception {
    long index = meta.node().status().appliedIndex();
    LeasedTasks first = gateway("a", meta.service(), LONG);
    awaitPolls();
    // Ratis follows the last write with one entry of its own.
    assertThat(meta.node().status().appliedIndex()).isLessThanOrEqualTo(index + 1);

    names = Set.of("x", "y");
    await(() -> running.equals(Set.of("a:x", "a:y")));
    gateway("b", meta.service(), LONG);
    names = Set.of("x");
    await(() -> running.equals(Set.of("a:x")));
    awaitPolls();
    assertThat(running).containsExactly("a:x");

    first.close();
    await(() -> running.equals(Set.of("b:x")));
  }

  @Test
  void shouldListTasksOnlyAfterAChangeThatAffectsThem() throws Exception {
    polled = false;
    MetaRecords records = new MetaRecords(meta.service(), "default");
    LeasedTasks tasks = gateway("a", meta.service(), LONG);
    AtomicInteger notifications = new AtomicInteger();
    lifecycle.add(
        records
            .changes()
            .subscribe(
                changes -> {
                  if (!changes.unknown()) {
                    tasks.changed(changes);
                  }
                  notifications.incrementAndGet();
                }));
    await(() -> notifications.get() == 1 && polls.get() == 1);

    names = Set.of("x");
    records.put("other", "x", "{}", MetaRecords.ANY);
    await(() -> notifications.get() == 2);
    records.put("test", "x", "{}", MetaRecords.ANY);

    await(() -> running.contains("a:x"));
    assertThat(polls).hasValue(2);
  }

  @Test
  @Tag("long")
  void shouldRestartAFailedTaskAndStopItWhenAnotherGatewayHasTakenOver() throws Exception {
    names = Set.of("x");
    failuresLeft.set(2);
    gateway("a", meta.service().withInterceptors(new Disconnection()), Duration.ofSeconds(2));
    await(() -> running.contains("a:x"));
    gateway("b", meta.service(), LONG);

    disconnected.set(true);
    await(() -> running.contains("b:x"));
    disconnected.set(false);

    await(() -> running.equals(Set.of("b:x")));
  }

  @Test
  @Tag("long")
  void shouldStopTasksDuringALongOutageAndResumeAfterIt() throws Exception {
    names = Set.of("x");
    outageMax = Duration.ofMillis(500);
    gateway("a", meta.service().withInterceptors(new Disconnection()), LONG);
    await(() -> running.contains("a:x"));

    disconnected.set(true);
    await(running::isEmpty);
    disconnected.set(false);

    await(() -> running.contains("a:x"));
  }

  private void awaitPolls() throws InterruptedException {
    int before = polls.get();
    await(() -> polls.get() > before + 10);
  }

  private LeasedTasks gateway(String holder, MetaServiceBlockingStub service, Duration ttl) {
    LeasedTasks tasks =
        lifecycle.add(
            new LeasedTasks(service, holder, new LeasedTasks.Timing(POLL, ttl, outageMax)));
    tasks.register(
        "test",
        new LeasedWork() {
          @Override
          public Set<String> names() {
            polls.incrementAndGet();
            return names;
          }

          @Override
          public boolean isAffectedBy(MetaChanges changes) {
            return changes.affectsRecords("test");
          }

          @Override
          public boolean needsPolling() {
            return polled;
          }

          @Override
          public void run(String name) throws InterruptedException {
            if (failuresLeft.getAndDecrement() > 0) {
              throw new IllegalStateException("a failure of the test");
            }
            running.add(holder + ":" + name);
            try {
              new CountDownLatch(1).await();
            } finally {
              running.remove(holder + ":" + name);
            }
          }
        });
    tasks.start();
    return tasks;
  }

  private final class Disconnection implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      if (disconnected.get()) {
        throw Status.UNAVAILABLE.asRuntimeException();
      }
      return next.newCall(method, options);
    }
  }
}
