package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.task.AdmissionController.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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
    Request ada = new Request("ada", false, null);
    Request bob = new Request("bob", false, null);
    AdmissionController admission = new AdmissionController(1, 10);

    try (AdmissionController.Permit kept = admission.acquire("sam", null, () -> LONG_NANOS)) {
      assertThat(admissionOrder(admission, ada, ada, ada, bob)).containsExactly(ada, bob, ada, ada);
    }

    assertThat(admission.running()).isZero();
    assertThat(admission.queued()).isZero();
  }

  @Test
  void shouldGiveAFreedSlotToThePrincipalThatHoldsTheFewest() throws Exception {
    AdmissionController admission = new AdmissionController(2, 10);
    AdmissionController.Permit first = admission.acquire("ada", null, () -> LONG_NANOS);
    AdmissionController.Permit second = admission.acquire("ada", null, () -> LONG_NANOS);
    AdmissionController.Permit burst = admission.acquire("eve", null, () -> LONG_NANOS);
    Future<AdmissionController.Permit> ada = enqueue(admission, new Request("ada", false, null));
    Future<AdmissionController.Permit> bob = enqueue(admission, new Request("bob", false, null));

    burst.close();
    AdmissionController.Permit ofBob = bob.get();
    first.close();

    ada.get().close();
    ofBob.close();
    second.close();
  }

  @Test
  void shouldNotStarveBackgroundWorkThroughTheBurstSlot() throws Exception {
    AdmissionController admission = new AdmissionController(1, 10);
    AdmissionController.Permit regular = admission.acquire("ada", null, () -> LONG_NANOS);
    AdmissionController.Permit burst = admission.acquire("bob", null, () -> LONG_NANOS);
    Future<AdmissionController.Permit> job = enqueue(admission, new Request("sam", true, null));

    for (int i = 0; i < 3; i++) {
      Future<AdmissionController.Permit> next = enqueue(admission, new Request("ada", false, null));
      regular.close();
      regular = next.get();
    }
    Future<AdmissionController.Permit> last = enqueue(admission, new Request("ada", false, null));
    regular.close();

    job.get().close();
    last.get().close();
    burst.close();
  }

  @Test
  void shouldPreferInteractiveQueriesWithoutStarvingBackgroundWork() throws Exception {
    Request job = new Request("ada", true, null);
    Request chart = new Request("ada", false, null);
    AtomicInteger nodes = new AtomicInteger();
    AdmissionController admission = new AdmissionController(() -> limits(1, 10), nodes::get);
    List<Future<AdmissionController.Permit>> jobs =
        List.of(enqueue(admission, job), enqueue(admission, job));
    List<Future<AdmissionController.Permit>> charts = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      charts.add(enqueue(admission, chart));
    }

    nodes.set(1);
    admission.capacityChanged();

    for (int i = 0; i < 3; i++) {
      assertThat(admission.running()).isEqualTo(1);
      charts.get(i).get().close();
    }
    // The fourth slot goes to a job, beside which the charts continue in the burst slot.
    try (AdmissionController.Permit running = jobs.getFirst().get()) {
      charts.get(3).get().close();
      charts.get(4).get().close();
      assertThat(admission.queued()).isEqualTo(1);
    }
    jobs.getLast().get().close();
  }

  private static ClusterLimits limits(int runningMax, int queuedMax) {
    return new ClusterLimits("small", null, new EngineConfig.Admission(runningMax, queuedMax, 0));
  }

  /** Returns when the request is queued. */
  private static Future<AdmissionController.Permit> enqueue(
      AdmissionController admission, Request request) throws InterruptedException {
    CountDownLatch queued = new CountDownLatch(1);
    FutureTask<AdmissionController.Permit> permit =
        new FutureTask<>(
            () -> admission.acquire(request, () -> LONG_NANOS, reason -> queued.countDown()));
    Thread.startVirtualThread(permit);
    queued.await();
    return permit;
  }

  /** Queues the requests behind the burst slot, and then frees that slot. */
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
      assertFails(admission, "ada", ErrorCode.QUEUE_FULL);
    }
    AdmissionController patient = new AdmissionController(1, 1);
    try (AdmissionController.Permit taken = patient.acquire("ada", null, () -> LONG_NANOS)) {
      assertFails(patient, "ada", ErrorCode.DEADLINE_EXCEEDED);
    }
    assertThat(patient.queued()).isZero();
    assertThat(patient.running()).isZero();
  }

  @Test
  void shouldQueueAnotherPrincipalBehindAFullQueueUpToTheReserve() throws Exception {
    AtomicInteger nodes = new AtomicInteger();
    AdmissionController admission = new AdmissionController(() -> limits(10, 4), nodes::get);
    List<Future<AdmissionController.Permit>> queued = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      queued.add(enqueue(admission, new Request("ada", false, null)));
    }
    assertFails(admission, "ada", ErrorCode.QUEUE_FULL);

    queued.add(enqueue(admission, new Request("bob", false, null)));
    assertFails(admission, "bob", ErrorCode.QUEUE_FULL);
    queued.add(enqueue(admission, new Request("eve", false, null)));
    assertFails(admission, "sam", ErrorCode.QUEUE_FULL);

    nodes.set(1);
    admission.capacityChanged();
    for (Future<AdmissionController.Permit> permit : queued) {
      permit.get().close();
    }
  }

  private static void assertFails(AdmissionController admission, String principal, ErrorCode code) {
    assertThatThrownBy(() -> admission.acquire(principal, null, () -> 0))
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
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
    AdmissionController admission = new AdmissionController(() -> limits(1, 10), nodes::get);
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
