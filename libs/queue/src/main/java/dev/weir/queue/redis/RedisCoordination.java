package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.queue.Coordination;
import dev.weir.queue.JobQueue;
import dev.weir.queue.Locks;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.Topics;
import dev.weir.queue.database.LeftJobs;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Jobs, locks and messages over Redis. It may be away when this starts and at any time: calls fail
 * then, and go on when it is back.
 */
public final class RedisCoordination implements Coordination {
  private static final Logger LOG = LoggerFactory.getLogger(RedisCoordination.class);

  /** A lock is held for longer than a claim: its work can wait. */
  private static final int LOCK_LEASES = 3;

  private static final long LOOK_SECONDS = 5;

  private final RedisLink redis;
  private final RedisHealth health;
  private final LeftJobs left;
  private final RedisTopics topics;
  private final RedisJobs jobs;
  private final Locks locks;
  private final ScheduledExecutorService watch =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("redis-watch").factory());
  private volatile Carrier carrier = new Carrier(Carrier.REDIS, false, "It was not asked yet.");

  /**
   * Starts to connect.
   *
   * @param left jobs from a time without Redis, which are taken over
   */
  public RedisCoordination(RedisConfig config, QueueLimits limits, LeftJobs left) {
    this.redis = new RedisLink(config);
    this.health = new RedisHealth(redis, config);
    this.left = left;
    this.topics = new RedisTopics(redis);
    watch.execute(this::look);
    this.jobs = new RedisJobs(redis, limits, topics);
    this.locks = new RedisLocks(redis, LOCK_LEASES * limits.leaseMillis());
    watch.scheduleWithFixedDelay(this::takeOver, 0, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  /** Updates the status, and returns whether Redis accepts jobs. */
  private boolean look() {
    Carrier now;
    boolean acceptsJobs = false;
    // Subscribe first: messages also work on a Redis that is full.
    WeirException notSubscribed = subscribe();
    try {
      now = health.check();
      acceptsJobs = true;
      if (now.answers() && notSubscribed != null) {
        now = new Carrier(Carrier.REDIS, false, notSubscribed.getMessage());
      }
    } catch (WeirException e) {
      now = new Carrier(Carrier.REDIS, false, e.getMessage());
    }
    if (!now.equals(carrier)) {
      carrier = now;
      LOG.atLevel(now.detail().equals(RedisHealth.HEALTHY) ? Level.INFO : Level.WARN)
          .addKeyValue("detail", now.detail())
          .log(now.answers() ? "Redis is healthy" : "Redis is unhealthy");
    }
    return acceptsJobs;
  }

  /** The failure, if any; the health check usually knows its cause better. */
  private @Nullable WeirException subscribe() {
    try {
      topics.listen();
      return null;
    } catch (WeirException e) {
      return e;
    }
  }

  private void takeOver() {
    try {
      if (look()) {
        left.moveTo(jobs::adopt);
      }
    } catch (RuntimeException e) {
      // The next time may do: a task that fails is not called again.
      LOG.atWarn()
          .addKeyValue("reason", e.getMessage())
          .log("jobs of the metadata DB were not taken over");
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
  public Optional<Carrier> carrier() {
    return Optional.of(carrier);
  }

  @Override
  public void close() {
    watch.shutdownNow();
    jobs.close();
    redis.close();
  }
}
