package dev.weir.queue.database;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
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
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A job queue in the metadata DB. Workers select candidate rows and claim one with a conditional
 * update, which is portable across databases. Thread-safe.
 */
final class DatabaseJobQueue implements JobQueue, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseJobQueue.class);

  /** Topic that announces new jobs, so that workers need not poll frequently. */
  private static final String TOPIC = "jobs";

  /**
   * Interval at which waiting workers poll. Polling finds the jobs that no message announces:
   * delayed jobs that become due, and jobs whose workers were lost.
   */
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Number of candidates per claim attempt, in case other workers claim the first ones
   * concurrently.
   */
  private static final int CANDIDATES = 20;

  /** On average, one in this many submissions deletes expired jobs. */
  private static final int SWEEP_EVERY = 50;

  private final MetadataDatabase database;
  private final QueueLimits limits;
  private final Topics topics;
  private final ExpiredClaims expiredClaims;
  private final RecoveryGrace grace;
  private final WakeupSignal wakeup = new WakeupSignal();
  private final Topics.Subscription subscription;

  DatabaseJobQueue(MetadataDatabase database, QueueLimits limits, Topics topics) {
    this.database = database;
    this.limits = limits;
    this.topics = topics;
    this.grace = new RecoveryGrace(limits);
    this.expiredClaims = new ExpiredClaims();
    this.subscription = topics.subscribe(TOPIC, unused -> wakeup.signal());
  }

  @Override
  public Job submit(NewJob job) {
    String id = JobIds.next();
    String key = job.key() == null ? id : job.key();
    Job stored;
    try {
      stored = database.transact(connection -> submit(connection, job, id, key));
    } catch (WeirException e) {
      if (e.code() != ErrorCode.ALREADY_EXISTS) {
        throw e;
      }
      // A job with the same key was submitted concurrently.
      stored =
          database.transact(connection -> findByKey(connection, job, key)).orElseThrow(() -> e);
    }
    if (stored.id().equals(id)) {
      wakeWorkers(job.kind());
    }
    return stored;
  }

  /**
   * Notifies the workers. Failures are ignored, because the job is already stored and workers also
   * poll.
   */
  private void wakeWorkers(String kind) {
    try {
      topics.publish(TOPIC, kind);
    } catch (WeirException e) {
      LOG.debug("cannot notify workers of a new job", e);
    }
  }

  private Job submit(Connection connection, NewJob job, String id, String key) throws SQLException {
    Optional<Job> known = findByKey(connection, job, key);
    if (known.isPresent()) {
      return known.get();
    }
    long now = JdbcStatements.now(connection);
    if (ThreadLocalRandom.current().nextInt(SWEEP_EVERY) == 0) {
      deleteExpired(connection, job.tenant(), now);
    }
    requireCapacity(connection, job);
    JdbcStatements.update(
        connection,
        "INSERT INTO job (id, tenant, principal, kind, subject, job_key, priority, turn, state,"
            + " attempt, attempts_max, arguments, percent_done, progress, stopping, created_at,"
            + " due_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, 'QUEUED', 0, ?, ?, -1, '', 0, ?, ?)",
        id,
        job.tenant(),
        job.principal(),
        job.kind(),
        JdbcStatements.replaceNul(job.subject()),
        key,
        job.priority(),
        turn(connection, job, now),
        job.attemptsMax(),
        job.arguments(),
        now,
        now + job.delayMillis());
    return find(connection, id).orElseThrow();
  }

  private static Optional<Job> findByKey(Connection connection, NewJob job, String key)
      throws SQLException {
    return JdbcStatements.find(
        connection,
        "SELECT " + JobRows.COLUMNS + " FROM job WHERE tenant = ? AND job_key = ?",
        JobRows::read,
        job.tenant(),
        key);
  }

  /**
   * Returns a new job's position in the round-robin order across users. The job goes after the same
   * user's last queued job, but never before the first job that is due. The jobs of two users
   * therefore alternate, even if one user has queued a thousand and the other only two.
   */
  private static long turn(Connection connection, NewJob job, long now) throws SQLException {
    long first =
        number(
            connection,
            "SELECT COALESCE(MIN(turn), 0) FROM job WHERE state = 'QUEUED' AND due_at <= ?",
            now);
    long own =
        number(
            connection,
            "SELECT COALESCE(MAX(turn) + 1, 0) FROM job"
                + " WHERE state = 'QUEUED' AND tenant = ? AND principal = ?",
            job.tenant(),
            job.principal());
    return Math.max(first, own);
  }

  private void requireCapacity(Connection connection, NewJob job) throws SQLException {
    String waiting = "SELECT COUNT(*) FROM job WHERE state = 'QUEUED' AND tenant = ?";
    limits.requireCapacity(
        job.principal(),
        number(connection, waiting, job.tenant()),
        number(connection, waiting + " AND principal = ?", job.tenant(), job.principal()));
  }

  private int deleteExpired(Connection connection, String tenant, long now) throws SQLException {
    int deleted =
        JdbcStatements.update(
            connection, "DELETE FROM job WHERE ended_at < ?", now - limits.retentionMillis());
    List<Long> tooMany =
        JdbcStatements.list(
            connection,
            "SELECT ended_at FROM job WHERE tenant = ? AND ended_at IS NOT NULL"
                + " ORDER BY ended_at DESC LIMIT 1 OFFSET ?",
            row -> row.getLong(1),
            tenant,
            limits.retainedMax());
    return tooMany.isEmpty()
        ? deleted
        : deleted
            + JdbcStatements.update(
                connection,
                "DELETE FROM job WHERE tenant = ? AND ended_at <= ?",
                tenant,
                tooMany.getFirst());
  }

  private static long number(Connection connection, String sql, Object... values)
      throws SQLException {
    return JdbcStatements.find(connection, sql, row -> row.getLong(1), values).orElseThrow();
  }

  @Override
  public Optional<Job> find(String id) {
    return database.transact(connection -> find(connection, id));
  }

  private static Optional<Job> find(Connection connection, String id) throws SQLException {
    return JdbcStatements.find(
        connection, "SELECT " + JobRows.COLUMNS + " FROM job WHERE id = ?", JobRows::read, id);
  }

  @Override
  public List<Job> list(JobFilter filter) {
    StringBuilder sql =
        new StringBuilder("SELECT " + JobRows.COLUMNS + " FROM job WHERE tenant = ?");
    List<Object> values = new ArrayList<>(List.of(filter.tenant()));
    if (filter.principal() != null) {
      sql.append(" AND principal = ?");
      values.add(filter.principal());
    }
    if (filter.state() != null) {
      sql.append(" AND state = ?");
      values.add(filter.state().name());
    }
    sql.append(" ORDER BY id DESC LIMIT ?");
    values.add(filter.limit());
    return database.transact(
        connection ->
            JdbcStatements.list(connection, sql.toString(), JobRows::read, values.toArray()));
  }

  @Override
  public Optional<Job> cancel(String id) {
    return database.transact(
        connection -> {
          int waiting =
              JdbcStatements.update(
                  connection,
                  "UPDATE job SET state = 'CANCELLED', ended_at = ? WHERE id = ? AND state = 'QUEUED'",
                  JdbcStatements.now(connection),
                  id);
          if (waiting == 0) {
            JdbcStatements.update(
                connection, "UPDATE job SET stopping = 1 WHERE id = ? AND state = 'RUNNING'", id);
          }
          return find(connection, id);
        });
  }

  @Override
  public Optional<Job> retry(String id) {
    Optional<Job> job =
        database.transact(
            connection -> {
              JdbcStatements.update(
                  connection,
                  "UPDATE job SET state = 'QUEUED', attempt = 0, due_at = ?, ended_at = NULL,"
                      + " failure = NULL, stopping = 0, percent_done = -1, progress = '',"
                      + " checkpoint = NULL WHERE id = ? AND state IN ('FAILED', 'CANCELLED')",
                  JdbcStatements.now(connection),
                  id);
              return find(connection, id);
            });
    job.ifPresent(again -> wakeWorkers(again.kind()));
    return job;
  }

  @Override
  public QueueDepth depth() {
    return database.transact(
        connection -> {
          long now = JdbcStatements.now(connection);
          long running = number(connection, "SELECT COUNT(*) FROM job WHERE state = 'RUNNING'");
          return JdbcStatements.find(
                  connection,
                  "SELECT COUNT(*), MIN(due_at) FROM job WHERE state = 'QUEUED' AND due_at <= ?",
                  row ->
                      new QueueDepth(
                          row.getInt(1),
                          (int) running,
                          row.getInt(1) == 0 ? 0 : now - row.getLong(2)),
                  now)
              .orElseThrow();
        });
  }

  @Override
  public Optional<Claim> claim(Set<String> kinds, String worker, Duration wait)
      throws InterruptedException {
    return wakeup.poll(() -> tryClaim(kinds, worker), wait, POLL_NANOS);
  }

  private Optional<Claim> tryClaim(Set<String> kinds, String worker) {
    long started = System.nanoTime();
    String placeholders = String.join(", ", Collections.nCopies(kinds.size(), "?"));
    return transactObserved(
        connection -> {
          long now = JdbcStatements.now(connection);
          if (grace.isOver(started)) {
            expiredClaims.recover(connection, now);
          }
          List<Object> values = new ArrayList<>(kinds);
          values.addFirst(now);
          List<String> candidates =
              JdbcStatements.list(
                  connection,
                  "SELECT id FROM job WHERE state = 'QUEUED' AND due_at <= ? AND kind IN ("
                      + placeholders
                      + ") ORDER BY priority DESC, turn, id LIMIT "
                      + CANDIDATES,
                  row -> row.getString(1),
                  values.toArray());
          for (String id : candidates) {
            String lease = UUID.randomUUID().toString();
            if (claimRow(connection, id, worker, lease, now)) {
              return Optional.of(new Claim(find(connection, id).orElseThrow(), lease));
            }
          }
          return Optional.empty();
        });
  }

  private <T> T transactObserved(MetadataDatabase.Work<T> work) {
    return grace.observe(() -> database.transact(work));
  }

  private boolean claimRow(Connection connection, String id, String worker, String lease, long now)
      throws SQLException {
    return JdbcStatements.update(
            connection,
            "UPDATE job SET state = 'RUNNING', attempt = attempt + 1, worker = ?, lease = ?,"
                + " lease_until = ?, started_at = ? WHERE id = ? AND state = 'QUEUED'",
            worker,
            lease,
            now + limits.leaseMillis(),
            now,
            id)
        > 0;
  }

  @Override
  public Claim.RenewalResult renew(Claim claim, JobProgress progress) {
    return transactObserved(
        connection -> {
          int held =
              JdbcStatements.update(
                  connection,
                  "UPDATE job SET lease_until = ?, percent_done = ?, progress = ?, checkpoint = ?"
                      + " WHERE id = ? AND lease = ?",
                  JdbcStatements.now(connection) + limits.leaseMillis(),
                  progress.percent(),
                  JdbcStatements.replaceNul(progress.message()),
                  progress.checkpoint(),
                  claim.job().id(),
                  claim.lease());
          if (held == 0) {
            return Claim.RenewalResult.LOST;
          }
          return find(connection, claim.job().id()).orElseThrow().stopping()
              ? Claim.RenewalResult.STOPPING
              : Claim.RenewalResult.HELD;
        });
  }

  @Override
  public boolean end(Claim claim, JobEnd end) {
    boolean ended =
        transactObserved(
            connection -> {
              long now = JdbcStatements.now(connection);
              return switch (end) {
                case JobEnd.Succeeded done -> succeed(connection, claim, done.result(), now);
                case JobEnd.Failed failed -> fail(connection, claim, failed, now);
                case JobEnd.Deferred deferred ->
                    transition(
                        connection,
                        claim,
                        JobState.QUEUED,
                        now + deferred.delayMillis(),
                        JobFailures.write(deferred.error(), deferred.access()),
                        1);
                case JobEnd.Cancelled cancelled ->
                    transition(connection, claim, JobState.CANCELLED, now, null, 0);
                case JobEnd.Released released ->
                    transition(connection, claim, JobState.QUEUED, now, null, 1);
              };
            });
    if (ended && end instanceof JobEnd.Released) {
      wakeWorkers(claim.job().kind());
    }
    return ended;
  }

  private static boolean succeed(
      Connection connection, Claim claim, @Nullable String result, long now) throws SQLException {
    return JdbcStatements.update(
            connection,
            "UPDATE job SET state = 'SUCCEEDED', result = ?, failure = NULL, percent_done = 100,"
                + " stopping = 0, lease = NULL, ended_at = ? WHERE id = ? AND lease = ?",
            result,
            now,
            claim.job().id(),
            claim.lease())
        > 0;
  }

  private boolean fail(Connection connection, Claim claim, JobEnd.Failed failed, long now)
      throws SQLException {
    Job job = claim.job();
    boolean again = failed.retryable() && job.attempt() < job.attemptsMax();
    return transition(
        connection,
        claim,
        again ? JobState.QUEUED : JobState.FAILED,
        again ? now + limits.backoffMillis(job.attempt()) : now,
        JobFailures.write(failed.error(), failed.access()),
        0);
  }

  /**
   * Moves a claimed job to a new state.
   *
   * @param at the next due time, or the end time for a final state
   * @param uncounted number of attempts to subtract from the attempt count
   */
  private static boolean transition(
      Connection connection,
      Claim claim,
      JobState state,
      long at,
      @Nullable String failure,
      int uncounted)
      throws SQLException {
    return JdbcStatements.update(
            connection,
            "UPDATE job SET state = ?, "
                + (state.isFinal() ? "ended_at" : "due_at")
                + " = ?, failure = ?, attempt = attempt - ?, stopping = 0, lease = NULL"
                + " WHERE id = ? AND lease = ?",
            state.name(),
            at,
            failure,
            uncounted,
            claim.job().id(),
            claim.lease())
        > 0;
  }

  @Override
  public void close() {
    subscription.close();
  }
}
