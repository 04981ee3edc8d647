package dev.weir.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract for jobs, locks and messages that every backend must satisfy. */
public abstract class CoordinationContractTest {
  private static final Set<String> KINDS = Set.of("notebook", "query");
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final QueueLimits SHORT = new QueueLimits(300, 20, 40, 60, 40, 3_600_000, 1_000);
  private static final QueueLimits LONG = new QueueLimits(60_000, 20, 40, 60, 40, 3_600_000, 1_000);

  private final List<Coordination> opened = new ArrayList<>();

  /**
   * Opens another client of the same backend, which simulates another process. The backend is empty
   * at the start of each test.
   */
  protected abstract Coordination open(QueueLimits limits);

  /** Deletes all data in the backend. */
  protected abstract void clear();

  @BeforeEach
  void begin() {
    clear();
  }

  @AfterEach
  void close() {
    opened.forEach(Coordination::close);
  }

  private Coordination process(QueueLimits limits) {
    Coordination process = open(limits);
    opened.add(process);
    return process;
  }

  private static NewJob job(String principal) {
    return NewJob.of("default", principal, "notebook", "Notebook default/a", "{\"a\": \"日🙂\"}");
  }

  private static Claim claim(JobQueue jobs) throws InterruptedException {
    return jobs.claim(KINDS, "worker-1", SOON).orElseThrow();
  }

  private static Optional<Claim> claimNow(JobQueue jobs) throws InterruptedException {
    return jobs.claim(KINDS, "worker-1", Duration.ZERO);
  }

  private static ErrorBody.Detail failure(String message) {
    return ErrorBody.of(new WeirException(ErrorCode.UNAVAILABLE, message, "Wait."), null).error();
  }

  @Test
  void shouldHandAJobFromOneProcessToAnother() throws InterruptedException {
    // Given
    JobQueue web = process(LONG).jobs();
    JobQueue worker = process(LONG).jobs();
    Job submitted = web.submit(job("ada"));
    assertThat(submitted.state()).isEqualTo(JobState.QUEUED);
    assertThat(submitted.id()).startsWith(Job.ID_PREFIX);

    // When
    Claim claim = claim(worker);
    assertThat(claim.job().arguments()).isEqualTo("{\"a\": \"日🙂\"}");
    assertThat(claimNow(web)).isEmpty();
    assertThat(worker.renew(claim, new JobProgress(40, "cell 2 of 5", "seen")))
        .isEqualTo(Claim.RenewalResult.HELD);

    // Then
    Job running = web.find(submitted.id()).orElseThrow();
    assertThat(running.state()).isEqualTo(JobState.RUNNING);
    assertThat(running.worker()).isEqualTo("worker-1");
    assertThat(running.progress()).isEqualTo(new JobProgress(40, "cell 2 of 5", "seen"));
    assertThat(web.depth().running()).isEqualTo(1);
    assertThat(worker.end(claim, new JobEnd.Succeeded("{\"rows\": 3}"))).isTrue();
    Job done = web.find(submitted.id()).orElseThrow();
    assertThat(done.state()).isEqualTo(JobState.SUCCEEDED);
    assertThat(done.result()).isEqualTo("{\"rows\": 3}");
    assertThat(done.endedEpochMillis()).isGreaterThanOrEqualTo(done.startedEpochMillis());
    assertThat(worker.end(claim, new JobEnd.Cancelled())).isFalse();
  }

  @Test
  void shouldDeduplicateJobsByKey() throws Exception {
    JobQueue one = process(LONG).jobs();
    JobQueue other = process(LONG).jobs();
    NewJob tick = job("ada").withKey("tick-1");

    // When two processes submit the job concurrently, and again after it has finished
    List<Job> both = concurrently(() -> one.submit(tick), () -> other.submit(tick));
    assertThat(both.get(0).id()).isEqualTo(both.get(1).id());
    one.end(claim(one), new JobEnd.Succeeded(null));

    // Then
    assertThat(other.submit(tick).state()).isEqualTo(JobState.SUCCEEDED);
    assertThat(claimNow(one)).isEmpty();
    assertThat(one.submit(job("ada").withKey("tick-2")).state()).isEqualTo(JobState.QUEUED);
  }

  @Test
  void shouldGiveTheJobOfALostWorkerToAnother() throws InterruptedException {
    // Given a worker that claims a job and then disappears
    JobQueue lost = process(SHORT).jobs();
    JobQueue other = process(SHORT).jobs();
    lost.submit(job("ada"));
    Claim old = claim(lost);

    // When
    Claim taken = claim(other);

    // Then the first worker's later calls have no effect
    assertThat(taken.job().id()).isEqualTo(old.job().id());
    assertThat(taken.job().attempt()).isEqualTo(2);
    assertThat(lost.renew(old, JobProgress.NONE)).isEqualTo(Claim.RenewalResult.LOST);
    assertThat(lost.end(old, new JobEnd.Succeeded("old"))).isFalse();
    assertThat(other.end(taken, new JobEnd.Succeeded("new"))).isTrue();
    assertThat(lost.find(old.job().id()).orElseThrow().result()).isEqualTo("new");
  }

  @Test
  void shouldFailAJobThatKeepsLosingItsWorkers() throws InterruptedException {
    // Given
    JobQueue jobs = process(SHORT).jobs();
    String id = jobs.submit(job("ada").withAttemptsMax(2)).id();
    claim(jobs);
    claim(jobs);

    // When the job loses its worker a second time while other work continues
    jobs.submit(job("bob").withDelayMillis(1_000));
    assertThat(claim(jobs).job().principal()).isEqualTo("bob");

    // Then
    Job poison = jobs.find(id).orElseThrow();
    assertThat(poison.state()).isEqualTo(JobState.FAILED);
    assertThat(poison.error().message()).contains("worker-1", "attempt 2 of 2");
    assertThat(poison.error().hint()).contains("./weir jobs retry " + id);
  }

  @Test
  void shouldRetryAFailingJobUntilItsAttemptsAreExhausted() throws InterruptedException {
    // Given
    JobQueue jobs = process(LONG).jobs();
    String id = jobs.submit(job("ada")).id();

    // When
    for (int attempt = 1; attempt <= NewJob.ATTEMPTS_DEFAULT; attempt++) {
      Claim claim = claim(jobs);
      assertThat(claim.job().attempt()).isEqualTo(attempt);
      jobs.end(claim, new JobEnd.Failed(failure("try " + attempt), true));
    }

    // Then the failed job can be inspected and retried
    Job dead = jobs.find(id).orElseThrow();
    assertThat(dead.state()).isEqualTo(JobState.FAILED);
    assertThat(dead.error().message()).isEqualTo("try 3");
    assertThat(jobs.list(new JobFilter("default", null, JobState.FAILED, 10))).hasSize(1);
    assertThat(jobs.retry(id).orElseThrow().state()).isEqualTo(JobState.QUEUED);
    Claim again = claim(jobs);
    assertThat(again.job().attempt()).isEqualTo(1);
    jobs.end(again, new JobEnd.Failed(failure("for good"), false));
    assertThat(jobs.find(id).orElseThrow().state()).isEqualTo(JobState.FAILED);
    assertThat(jobs.retry("job-unknown")).isEmpty();
  }

  @Test
  void shouldDeferAJobWithoutUsingAnAttempt() throws InterruptedException {
    // Given
    JobQueue jobs = process(LONG).jobs();
    String id = jobs.submit(job("ada").withAttemptsMax(1)).id();
    Claim first = claim(jobs);
    jobs.renew(first, new JobProgress(50, "", "sent to ada"));

    // When
    jobs.end(first, new JobEnd.Deferred(failure("greylisted"), 1));
    Claim second = claim(jobs);
    jobs.end(second, new JobEnd.Deferred(failure("throttled"), 3_600_000));

    // Then
    assertThat(second.job().attempt()).isEqualTo(1);
    assertThat(second.job().progress().checkpoint()).isEqualTo("sent to ada");
    assertThat(claimNow(jobs)).isEmpty();
    Job waiting = jobs.find(id).orElseThrow();
    assertThat(waiting.state()).isEqualTo(JobState.QUEUED);
    assertThat(waiting.error().message()).isEqualTo("throttled");
  }

  @Test
  void shouldStartByPriorityAndLetPrincipalsTakeTurns() throws InterruptedException {
    // Given one user who submitted many jobs before the others
    JobQueue jobs = process(LONG).jobs();
    for (int i = 0; i < 4; i++) {
      jobs.submit(job("ada"));
    }
    jobs.submit(job("bob"));
    jobs.submit(job("bob"));
    jobs.submit(job("maintenance").withPriority(NewJob.MAINTENANCE));
    jobs.submit(job("urgent").withPriority(NewJob.PRIORITY_INTERACTIVE + 1));

    // Then
    List<String> order = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      order.add(claim(jobs).job().principal());
    }
    assertThat(order)
        .containsExactly("urgent", "ada", "bob", "ada", "bob", "ada", "ada", "maintenance");
  }

  @Test
  void shouldNotStartADelayedJobEarly() throws InterruptedException {
    JobQueue jobs = process(LONG).jobs();
    Job late = jobs.submit(job("ada").withDelayMillis(700));
    assertThat(claimNow(jobs)).isEmpty();
    assertThat(jobs.depth()).isEqualTo(new QueueDepth(0, 0, 0));

    Claim claim = claim(jobs);

    assertThat(claim.job().startedEpochMillis()).isGreaterThanOrEqualTo(late.dueEpochMillis());
  }

  @Test
  void shouldCancelQueuedAndRunningJobs() throws InterruptedException {
    JobQueue jobs = process(LONG).jobs();
    String waiting = jobs.submit(job("ada")).id();
    assertThat(jobs.cancel(waiting).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
    assertThat(claimNow(jobs)).isEmpty();

    // A worker learns of the cancellation when it renews its claim
    String running = jobs.submit(job("ada")).id();
    Claim claim = claim(jobs);
    assertThat(jobs.cancel(running).orElseThrow().stopping()).isTrue();
    assertThat(jobs.renew(claim, JobProgress.NONE)).isEqualTo(Claim.RenewalResult.STOPPING);
    assertThat(jobs.end(claim, new JobEnd.Cancelled())).isTrue();
    assertThat(jobs.find(running).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
    assertThat(jobs.cancel("job-unknown")).isEmpty();
  }

  @Test
  void shouldNotCountAnAttemptOfAWorkerThatStops() throws InterruptedException {
    JobQueue jobs = process(LONG).jobs();
    jobs.submit(job("ada").withAttemptsMax(1));
    jobs.end(claim(jobs), new JobEnd.Released());

    assertThat(claim(jobs).job().attempt()).isEqualTo(1);
  }

  @Test
  void shouldRejectJobsBeyondTheQueueLimits() {
    JobQueue jobs = process(LONG).jobs();
    IntStream.range(0, LONG.waitingOfPrincipalMax()).forEach(i -> jobs.submit(job("ada")));

    assertThatThrownBy(() -> jobs.submit(job("ada")))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.QUEUE_FULL);
              assertThat(e).hasMessageContaining("40 jobs of ada");
            });
    assertThat(jobs.submit(job("bob")).state()).isEqualTo(JobState.QUEUED);
  }

  @Test
  void shouldGiveEachJobToOneWorker() throws Exception {
    // Given workers in several processes
    List<JobQueue> processes = List.of(process(LONG).jobs(), process(LONG).jobs());
    int count = LONG.waitingOfPrincipalMax();
    IntStream.range(0, count).forEach(i -> processes.getFirst().submit(job("ada")));

    // When
    List<Callable<List<String>>> workers = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      JobQueue jobs = processes.get(i % 2);
      workers.add(
          () -> {
            List<String> done = new ArrayList<>();
            for (Optional<Claim> c = claimNow(jobs); c.isPresent(); c = claimNow(jobs)) {
              done.add(c.get().job().id());
              assertThat(jobs.end(c.get(), new JobEnd.Succeeded(null))).isTrue();
            }
            return done;
          });
    }
    List<String> done = new ArrayList<>();
    concurrently(workers).forEach(done::addAll);

    // Then no job ran twice. Some jobs may remain queued, because a worker stops early if other
    // workers claimed all the jobs that it tried.
    processes.getFirst().list(new JobFilter("default", "ada", JobState.QUEUED, 100));
    for (Optional<Claim> c = claimNow(processes.getFirst());
        c.isPresent();
        c = claimNow(processes.getFirst())) {
      done.add(c.get().job().id());
    }
    assertThat(done).hasSize(count).doesNotHaveDuplicates();
  }

  @Test
  void shouldGrantALockToOneHolderUntilItExpires() throws InterruptedException {
    // Given
    Locks one = process(LONG).locks();
    Locks other = process(LONG).locks();
    Locks.Held held = one.tryLock("scheduler").orElseThrow();
    assertThat(other.tryLock("scheduler")).isEmpty();
    assertThat(other.tryLock("another")).isPresent();
    assertThat(held.renew()).isTrue();

    // When
    held.close();

    // Then
    assertThat(held.renew()).isFalse();
    assertThat(other.tryLock("scheduler")).isPresent();

    // A holder that does not renew the lock loses it
    Locks.Held forgotten = process(SHORT).locks().tryLock("short").orElseThrow();
    Optional<Locks.Held> next = Optional.empty();
    for (int i = 0; i < 600 && next.isEmpty(); i++) {
      next = other.tryLock("short");
      Thread.sleep(50);
    }
    assertThat(next).isPresent();
    assertThat(forgotten.renew()).isFalse();
    forgotten.close();
    assertThat(next.get().renew()).isTrue();
  }

  @Test
  void shouldDeliverMessagesToAllSubscribers() throws InterruptedException {
    // Given
    Coordination sender = process(LONG);
    BlockingQueue<String> own = new LinkedBlockingQueue<>();
    BlockingQueue<String> others = new LinkedBlockingQueue<>();
    sender.topics().subscribe("notebook/a", own::add);
    Topics.Subscription ended = process(LONG).topics().subscribe("notebook/a", others::add);

    // When
    sender.topics().publish("notebook/b", "not for them");
    for (int i = 0; i < 20; i++) {
      sender.topics().publish("notebook/a", i + "\n日🙂");
    }

    // Then
    for (BlockingQueue<String> heard : List.of(own, others)) {
      for (int i = 0; i < 20; i++) {
        assertThat(heard.poll(30, TimeUnit.SECONDS)).isEqualTo(i + "\n日🙂");
      }
    }
    ended.close();
    sender.topics().publish("notebook/a", "last");
    assertThat(own.poll(30, TimeUnit.SECONDS)).isEqualTo("last");
    assertThat(others).isEmpty();
    assertThatThrownBy(() -> sender.topics().publish("a", "x".repeat(Topics.BYTES_MAX)))
        .isInstanceOf(WeirException.class);
  }

  @SafeVarargs
  private static <T> List<T> concurrently(Callable<T>... calls) throws Exception {
    return concurrently(List.of(calls));
  }

  private static <T> List<T> concurrently(List<Callable<T>> calls) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(calls.size())) {
      List<T> responses = new ArrayList<>();
      for (Future<T> response : threads.invokeAll(calls)) {
        responses.add(response.get());
      }
      return responses;
    }
  }
}
