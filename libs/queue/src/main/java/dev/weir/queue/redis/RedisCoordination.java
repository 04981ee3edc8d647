package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.queue.Coordination;
import dev.weir.queue.JobQueue;
import dev.weir.queue.Locks;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.Topics;
import dev.weir.queue.database.LeftoverJobs;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Implements jobs, locks and messages on Redis. Redis may be unavailable at startup or at any later
 * time; calls fail during the outage and work again afterwards.
 */
public final class RedisCoordination implements Coordination {
  private static final Logger LOG = LoggerFactory.getLogger(RedisCoordination.class);

  /**
   * Duration of a lock's lease, as a multiple of the lease of a job claim. It is acceptable that
   * another process takes over an abandoned lock later than an abandoned job.
   */
  private static final int LOCK_LEASES = 3;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private final RedisConnection redis;
  private final RedisHealth health;
  private final LeftoverJobs leftoverJobs;
  private final RedisTopics topics;
  private final RedisJobQueue jobs;
  private final Locks locks;
  private final PeriodicTask watch;
  private volatile BackendStatus backendStatus =
      new BackendStatus(BackendStatus.REDIS, false, "Redis has not been checked yet.");

  /**
   * Starts connecting in the background.
   *
   * @param leftoverJobs the jobs that remain in the metadata DB, which are migrated to Redis
   */
  public RedisCoordination(RedisConfig config, QueueLimits limits, LeftoverJobs leftoverJobs) {
    this.redis = new RedisConnection(config);
    this.health = new RedisHealth(redis, config);
    this.leftoverJobs = leftoverJobs;
    this.topics = new RedisTopics(redis);
    // The queue's constructor waits a limited time for the subscription.
    Thread.ofPlatform().daemon().name("redis-subscribe").start(this::subscribe);
    this.jobs = new RedisJobQueue(redis, limits, topics);
    this.locks = new RedisLocks(redis, LOCK_LEASES * limits.leaseMillis());
    this.watch =
        PeriodicTask.every("redis-watch", CHECK_INTERVAL, this::migrateLeftoverJobs).startNow();
  }

  /** Updates the status, and returns whether Redis accepts jobs. */
  private boolean checkHealth() {
    BackendStatus now;
    boolean acceptsJobs = false;
    // Subscribe before the health check, because messaging still works when the check fails on a
    // Redis that is out of memory.
    WeirException notSubscribed = subscribe();
    try {
      now = health.check();
      acceptsJobs = true;
      if (now.available() && notSubscribed != null) {
        now = new BackendStatus(BackendStatus.REDIS, false, notSubscribed.getMessage());
      }
    } catch (WeirException e) {
      now = new BackendStatus(BackendStatus.REDIS, false, e.getMessage());
    }
    if (!now.equals(backendStatus)) {
      backendStatus = now;
      LOG.atLevel(now.detail().equals(RedisHealth.HEALTHY) ? Level.INFO : Level.WARN)
          .addKeyValue("detail", now.detail())
          .log(now.available() ? "Redis is healthy" : "Redis is unhealthy");
    }
    return acceptsJobs;
  }

  /**
   * Subscribes to the message channel and returns the failure, if any. The health check usually
   * reports a more precise cause.
   */
  private @Nullable WeirException subscribe() {
    try {
      topics.listen();
      return null;
    } catch (WeirException e) {
      return e;
    }
  }

  private void migrateLeftoverJobs() {
    if (checkHealth()) {
      leftoverJobs.moveTo(jobs::importJob);
    }
  }

  @Override
  public JobQueue jobs() {
    return jobs;
  }

  @Override
  public Locks locks() {
    return locks;
  }

  @Override
  public Topics topics() {
    return topics;
  }

  @Override
  public Optional<BackendStatus> backendStatus() {
    return Optional.of(backendStatus);
  }

  @Override
  public void close() {
    watch.close();
    jobs.close();
    redis.close();
  }
}
