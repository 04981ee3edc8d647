package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.task.AdmissionController.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class AdmissionControllerTest {
  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(20);

  @Test
  void shouldAdmitPrincipalsRoundRobin() throws Exception {
    // Given a single occupied slot, and one principal that queues three queries before another
    // queues one
    AdmissionController admission = new AdmissionController(1, 10);
    AdmissionController.Permit taken = admission.acquire("ada", null, () -> LONG_NANOS);
    BlockingQueue<String> admitted = new LinkedBlockingQueue<>();
    List<Thread> threads = new ArrayList<>();
    for (String principal : List.of("ada", "ada", "ada", "bob")) {
      int waiting = admission.queued();
      threads.add(
          Thread.startVirtualThread(
              () -> {
                try (AdmissionController.Permit permit =
                    admission.acquire(principal, null, () -> LONG_NANOS)) {
                  admitted.add(principal);
                } catch (InterruptedException e) {
                  Thread.currentThread().interrupt();
                }
              }));
      while (admission.queued() == waiting) {
        Thread.onSpinWait();
      }
    }
    // When
    taken.close();
    for (Thread thread : threads) {
      thread.join();
    }
    // Then
    assertThat(admitted).containsExactly("ada", "bob", "ada", "ada");
    assertThat(admission.running()).isZero();
    assertThat(admission.queued()).isZero();
  }

  @Test
  void shouldGiveAFreedSlotToThePrincipalThatHoldsTheFewest() throws Exception {
    AdmissionController admission = new AdmissionController(2, 10);
    try (AdmissionController.Permit kept = admission.acquire("ada", null, () -> LONG_NANOS)) {
      Request ada = new Request("ada", Origin.Kind.CONSOLE, null);
      Request bob = new Request("bob", Origin.Kind.CONSOLE, null);

      assertThat(admissionOrder(admission, ada, bob, bob)).containsExactly(bob, bob, ada);
    }
  }

  @Test
  void shouldPreferInteractiveQueriesWithoutStarvingBackgroundWork() throws Exception {
    Request job = new Request("ada", Origin.Kind.JOB, null);
    Request refresh = new Request("ada", Origin.Kind.SYSTEM, null);
    Request chart = new Request("ada", Origin.Kind.DASHBOARD, null);

    assertThat(
            admissionOrder(
                new AdmissionController(1, 10), job, refresh, chart, chart, chart, chart))
        .containsExactly(chart, chart, chart, job, chart, refresh);
  }

  /** Queues the requests behind the last free slot, and then frees that slot. */
  private static List<Request> admissionOrder(AdmissionController admission, Request... requests)
      throws InterruptedException {
    BlockingQueue<Request> admitted = new LinkedBlockingQueue<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        AdmissionController.Permit last = admission.acquire("eve", null, () -> LONG_NANOS)) {
      for (Request request : requests) {
        CountDownLatch queued = new CountDownLatch(1);
        var unused =
            threads.submit(
                () -> {
                  try (AdmissionController.Permit permit =
                      admission.acquire(request, () -> LONG_NANOS, reason -> queued.countDown())) {
                    return admitted.add(request);
                  }
                });
        queued.await();
      }
    }
    return List.copyOf(admitted);
  }

  @Test
  void shouldRejectWhenQueueIsFullAndTimeOutAtDeadline() throws Exception {
    AdmissionController admission = new AdmissionController(1, 0);
    try (AdmissionController.Permit taken = admission.acquire("ada", null, () -> LONG_NANOS)) {
      assertThatThrownBy(() -> admission.acquire("bob", null, () -> LONG_NANOS))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.QUEUE_FULL));
    }
    AdmissionController patient = new AdmissionController(1, 1);
    try (AdmissionController.Permit taken = patient.acquire("ada", null, () -> LONG_NANOS)) {
      assertThatThrownBy(() -> patient.acquire("bob", null, () -> 0))
          .isInstanceOfSatisfying(
              WeirException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.DEADLINE_EXCEEDED));
    }
    assertThat(patient.queued()).isZero();
    assertThat(patient.running()).isZero();
  }

  @Test
  void shouldRunOnlyOneOfIdenticalQueries() throws Exception {
    AdmissionController admission = new AdmissionController(3, 10);
    AdmissionController.Permit first = admission.acquire("ada", "sum", () -> LONG_NANOS);
    BlockingQueue<AdmissionController.Permit> admitted = new LinkedBlockingQueue<>();
    for (int i = 0; i < 2; i++) {
      Thread.startVirtualThread(
          () -> {
            try {
              admitted.add(admission.acquire("ada", "sum", () -> LONG_NANOS));
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    }
    while (admission.queued() < 2) {
      Thread.onSpinWait();
    }
    // Other queries are admitted: slots are free, and the queued queries are waiting for their
    // duplicate, not for a slot.
    admission.acquire("ada", "max", () -> LONG_NANOS).close();
    admission.acquire("ada", null, () -> LONG_NANOS).close();
    assertThat(admitted).isEmpty();
    // The duplicates run one at a time, in order.
    first.close();
    AdmissionController.Permit second = admitted.take();
    assertThat(admission.queued()).isEqualTo(1);
    second.close();
    admitted.take().close();
    assertThat(admission.queued()).isZero();
    assertThat(admission.running()).isZero();
  }

  @Test
  void shouldAdmitDuplicateQueryWhenQueueIsFull() throws Exception {
    AdmissionController admission = new AdmissionController(2, 0);
    try (AdmissionController.Permit first = admission.acquire("ada", "sum", () -> LONG_NANOS);
        AdmissionController.Permit second = admission.acquire("ada", "sum", () -> LONG_NANOS)) {
      assertThat(admission.running()).isEqualTo(2);
    }
    assertThat(admission.running()).isZero();
  }

  @Test
  void shouldSkipQueriesWaitingForDuplicate() throws Exception {
    AdmissionController admission = new AdmissionController(1, 10);
    AdmissionController.Permit first = admission.acquire("ada", "sum", () -> LONG_NANOS);
    BlockingQueue<String> admitted = new LinkedBlockingQueue<>();
    for (String response : List.of("sum", "max")) {
      int waiting = admission.queued();
      Thread.startVirtualThread(
          () -> {
            try (AdmissionController.Permit permit =
                admission.acquire("ada", response, () -> LONG_NANOS)) {
              admitted.add(response);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
      while (admission.queued() == waiting) {
        Thread.onSpinWait();
      }
    }
    first.close();
    // The first query has finished, so its duplicate is at the head of the queue again.
    assertThat(List.of(admitted.take(), admitted.take())).containsExactly("sum", "max");
  }

  @Test
  void shouldHoldQueriesUntilThereIsANode() throws Exception {
    AtomicInteger nodes = new AtomicInteger();
    AdmissionController admission =
        new AdmissionController(
            () -> new ClusterLimits("small", null, new EngineConfig.Admission(1, 10, 0)),
            nodes::get);
    FutureTask<Boolean> held =
        new FutureTask<>(
            () -> {
              try (AdmissionController.Permit permit =
                  admission.acquire("ada", null, () -> LONG_NANOS)) {
                return true;
              }
            });
    Thread.startVirtualThread(held);
    while (admission.queued() == 0) {
      Thread.onSpinWait();
    }
    assertThatThrownBy(() -> admission.acquire("bob", null, () -> 0))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
              assertThat(e.getMessage()).contains("compute node").contains("small");
            });

    nodes.set(1);
    admission.capacityChanged();

    assertThat(held.get()).isTrue();
    assertThat(admission.queued()).isZero();
  }
}
