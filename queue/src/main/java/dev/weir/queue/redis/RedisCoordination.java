package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.queue.Coordination;
import dev.weir.queue.JobQueue;
import dev.weir.queue.Locks;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.Topics;
import dev.weir.queue.database.LeftJobs;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.redisson.api.RedissonClient;
import org.redisson.api.redisnode.RedisMaster;
import org.redisson.api.redisnode.RedisNode.InfoSection;
import org.redisson.api.redisnode.RedisNodes;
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
    this.left = left;
    this.topics = new RedisTopics(redis);
    watch.execute(this::look);
    this.jobs = new RedisJobs(redis, limits, topics);
    this.locks = new RedisLocks(redis, LOCK_LEASES * limits.leaseMillis());
    watch.scheduleWithFixedDelay(this::takeOver, 0, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  /** Listens, and tells how Redis is when that changes. */
  private boolean look() {
    Carrier now;
    boolean well = false;
    try {
      topics.listen();
      String problems = RedisSettings.problems(info(), appendFsync());
      well = problems.isEmpty();
      now = new Carrier(Carrier.REDIS, true, well ? "jobs, locks and messages" : problems);
    } catch (WeirException e) {
      now = new Carrier(Carrier.REDIS, false, e.getMessage());
    }
    if (!now.equals(carrier)) {
      carrier = now;
      LOG.atLevel(well ? Level.INFO : Level.WARN)
          .addKeyValue("detail", now.detail())
          .log(now.answers() ? "Redis answers" : "Redis does not answer");
    }
    return now.answers();
  }

  private void takeOver() {
    try {
      if (look()) {
        left.moveTo(jobs::adopt);
      }
    } catch (RuntimeException e) {
      // The next time may do: a task that fails is not called again.
      LOG.atWarn().setCause(e).log("jobs of the metadata DB were not taken over");
    }
  }

  private Map<String, String> info() {
    return redis.ask(client -> server(client).infoAsync(InfoSection.DEFAULT));
  }

  /** Empty where Redis is looked after by others who do not let it be asked. */
  private String appendFsync() {
    try {
      return redis
          .ask(client -> server(client).getConfigAsync("appendfsync"))
          .getOrDefault("appendfsync", "");
    } catch (WeirException e) {
      return "";
    }
  }

  private static RedisMaster server(RedissonClient client) {
    return client.getRedisNodes(RedisNodes.SINGLE).getInstance();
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
