package dev.weir.queue.redis;

import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.queue.Claim;
import dev.weir.queue.Job;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobFailures;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobIds;
import dev.weir.queue.JobProgress;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import dev.weir.queue.QueueDepth;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.RecoveryGrace;
import dev.weir.queue.Topics;
import dev.weir.queue.WakeupSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A job queue in Redis. The state transitions are implemented in {@code jobs.lua}. Thread-safe. */
final class RedisJobQueue implements JobQueue, AutoCloseable {
  private static final String SCRIPT = BundledResources.text(RedisJobQueue.class, "jobs.lua");

  /** Topic on which the script announces new jobs. */
  private static final String TOPIC = "jobs";

  /**
   * Interval at which waiting workers poll. Polling finds the jobs that no message announces:
   * delayed jobs that become due, and jobs whose workers were lost.
   */
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** On average, one in this many submissions deletes expired jobs. */
  private static final int SWEEP_EVERY = 50;

  private final RedisConnection redis;
  private final QueueLimits limits;
  private final RecoveryGrace grace;
  private final WakeupSignal wakeup = new WakeupSignal();
  private final Topics.Subscription subscription;

  RedisJobQueue(RedisConnection redis, QueueLimits limits, Topics topics) {
    this.redis = redis;
    this.limits = limits;
    this.grace = new RecoveryGrace(limits);
    this.subscription = topics.subscribe(TOPIC, unused -> wakeup.signal());
  }

  private List<String> call(String name, Object... arguments) {
    return redis.run(SCRIPT, Stream.concat(Stream.of(name), Arrays.stream(arguments)).toArray());
  }

  /**
   * Runs a script operation for a worker, and records a failure as a Redis outage. These operations
   * succeed even when Redis has reached maxmemory, so a failure means that workers cannot renew
   * their claims either.
   */
  private List<String> callObserved(String name, Object... arguments) {
    return grace.observe(() -> call(name, arguments));
  }

  @Override
  public Job submit(NewJob job) {
    if (ThreadLocalRandom.current().nextInt(SWEEP_EVERY) == 0) {
      call("forget", job.tenant(), limits.retentionMillis(), limits.retainedMax());
    }
    String id = JobIds.next();
    List<String> reply =
        call(
            "submit",
            limits.waitingMax(),
            limits.waitingOfPrincipalMax(),
            id,
            job.tenant(),
            job.principal(),
            job.kind(),
            job.priority(),
            orEmpty(job.key()),
            job.delayMillis(),
            "subject",
            job.subject(),
            "attempt",
            0,
            "attemptsMax",
            job.attemptsMax(),
            "arguments",
            job.arguments());
    return switch (reply.getFirst()) {
      case "new" -> queued(id, job, Long.parseLong(reply.get(1)));
      case "full" -> {
        limits.requireCapacity(
            job.principal(), Long.parseLong(reply.get(1)), Long.parseLong(reply.get(2)));
        throw new IllegalStateException(
            "the Redis job script reported a full queue, but no queue limit is exceeded");
      }
      default -> StoredJob.read(reply.get(1));
    };
  }

  private static Job queued(String id, NewJob job, long now) {
    return new Job(
        id,
        job.tenant(),
        job.principal(),
        job.kind(),
        job.subject(),
        job.priority(),
        JobState.QUEUED,
        0,
        job.attemptsMax(),
        job.arguments(),
        JobProgress.NONE,
        null,
        null,
        null,
        null,
        false,
        now,
        now + job.delayMillis(),
        null,
        null);
  }

  /**
   * Imports a job from another backend with its full state. Idempotent. A running job is restarted.
   *
   * @param key the job's deduplication key
   */
  void importJob(Job job, String key) {
    List<Object> arguments =
        new ArrayList<>(
            List.of(
                job.id(),
                job.tenant(),
                job.principalId(),
                job.kind(),
                job.priority(),
                key,
                job.state(),
                job.dueEpochMillis(),
                job.endedEpochMillis() == null ? "" : job.endedEpochMillis()));
    add(arguments, "subject", job.subject());
    add(arguments, "attempt", job.attempt());
    add(arguments, "attemptsMax", job.attemptsMax());
    add(arguments, "arguments", job.arguments());
    add(arguments, "createdAt", job.createdEpochMillis());
    add(arguments, "percent", job.progress().percent());
    add(arguments, "message", job.progress().message());
    add(arguments, "checkpoint", job.progress().checkpoint());
    add(arguments, "result", job.result());
    add(
        arguments,
        "failure",
        job.error() == null ? null : JobFailures.write(job.error(), job.errorAccess()));
    add(arguments, "worker", job.worker());
    add(arguments, "startedAt", job.startedEpochMillis());
    call("adopt", arguments.toArray());
  }

  private static void add(List<Object> arguments, String field, @Nullable Object value) {
    if (value != null) {
      arguments.add(field);
      arguments.add(value);
    }
  }

  private static String orEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }

  @Override
  public Optional<Job> find(String id) {
    return job(call("find", id));
  }

  private static Optional<Job> job(List<String> reply) {
    return reply.getFirst().equals("job")
        ? Optional.of(StoredJob.read(reply.get(1)))
        : Optional.empty();
  }

  @Override
  public List<Job> list(JobFilter filter) {
    List<Job> found = new ArrayList<>();
    String below = "+";
    while (!below.isEmpty() && found.size() < filter.limit()) {
      List<String> page =
          call(
              "list",
              filter.tenant(),
              orEmpty(filter.principal()),
              filter.state() == null ? "" : filter.state(),
              below,
              filter.limit() - found.size());
      below = page.getFirst();
      page.stream().skip(1).map(StoredJob::read).forEach(found::add);
    }
    return found;
  }

  @Override
  public Optional<Job> cancel(String id) {
    return job(call("cancel", id));
  }

  @Override
  public Optional<Job> retry(String id) {
    return job(call("retry", id));
  }

  @Override
  public QueueDepth depth() {
    List<String> reply = call("depth");
    return new QueueDepth(
        Integer.parseInt(reply.get(0)),
        Integer.parseInt(reply.get(1)),
        Long.parseLong(reply.get(2)));
  }

  @Override
  public Optional<Claim> claim(Set<String> kinds, String worker, Duration wait)
      throws InterruptedException {
    return wakeup.poll(() -> tryClaim(kinds, worker), wait, POLL_NANOS);
  }

  private Optional<Claim> tryClaim(Set<String> kinds, String worker) {
    String lease = UUID.randomUUID().toString();
    long started = System.nanoTime();
    while (true) {
      String expired = grace.isOver(started) ? "expired" : "";
      List<String> reply =
          callObserved(
              "claim",
              Stream.concat(Stream.of(worker, lease, limits.leaseMillis(), expired), kinds.stream())
                  .toArray());
      if (!reply.getFirst().equals("lost")) {
        return job(reply).map(job -> new Claim(job, lease));
      }
      if (grace.isOver(started)) {
        Job lost = StoredJob.read(reply.get(1));
        call(
            "lost",
            lost.id(),
            JobFailures.write(JobFailures.lostWorker(lost), OutputAccess.PUBLIC));
      }
    }
  }

  @Override
  public Claim.RenewalResult renew(Claim claim, JobProgress progress) {
    return Claim.RenewalResult.valueOf(
        callObserved(
                "renew",
                claim.job().id(),
                claim.lease(),
                limits.leaseMillis(),
                progress.percent(),
                progress.message(),
                orEmpty(progress.checkpoint()))
            .getFirst());
  }

  @Override
  public boolean end(Claim claim, JobEnd end) {
    int attempt = claim.job().attempt();
    return switch (end) {
      case JobEnd.Succeeded done ->
          endAttempt(
              claim, JobState.SUCCEEDED, 0, "percent", 100, "result", orEmpty(done.result()));
      case JobEnd.Failed failed ->
          fail(claim, JobFailures.write(failed.error(), failed.access()), failed.retryable());
      case JobEnd.Deferred deferred ->
          endAttempt(
              claim,
              JobState.QUEUED,
              deferred.delayMillis(),
              "attempt",
              attempt - 1,
              "failure",
              JobFailures.write(deferred.error(), deferred.access()));
      case JobEnd.Cancelled cancelled -> endAttempt(claim, JobState.CANCELLED, 0);
      case JobEnd.Released released ->
          endAttempt(claim, JobState.QUEUED, 0, "attempt", attempt - 1);
    };
  }

  private boolean fail(Claim claim, String failure, boolean retryable) {
    int attempt = claim.job().attempt();
    boolean again = retryable && attempt < claim.job().attemptsMax();
    return endAttempt(
        claim,
        again ? JobState.QUEUED : JobState.FAILED,
        again ? limits.backoffMillis(attempt) : 0,
        "failure",
        failure);
  }

  private boolean endAttempt(Claim claim, JobState state, long delayMillis, Object... fields) {
    Stream<Object> claimed = Stream.of(claim.job().id(), claim.lease(), state, delayMillis);
    return callObserved("leave", Stream.concat(claimed, Arrays.stream(fields)).toArray())
        .getFirst()
        .equals(Claim.RenewalResult.HELD.name());
  }

  @Override
  public void close() {
    subscription.close();
  }
}
