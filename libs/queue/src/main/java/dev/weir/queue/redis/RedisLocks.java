package dev.weir.queue.redis;

import dev.weir.queue.Locks;
import java.util.Optional;
import java.util.UUID;

/** Implements locks as Redis keys with an expiry. Thread-safe. */
final class RedisLocks implements Locks {
  // The script first deletes a nonexistent key, so that it also runs when Redis has reached
  // maxmemory. Redis then rejects a script only if its first write can allocate memory.
  private static final String TAKE =
      "redis.call('DEL', KEYS[1] .. 'none')"
          + " return {redis.call('SET', KEYS[1] .. 'lock:' .. ARGV[1], ARGV[2], 'NX', 'PX', ARGV[3])"
          + " and 'held' or 'taken'}";
  private static final String RENEW = ifHeld("redis.call('PEXPIRE', key, ARGV[3])");
  private static final String FREE = ifHeld("redis.call('DEL', key)");
  private static final String HELD = "held";

  private final RedisConnection redis;
  private final long leaseMillis;

  RedisLocks(RedisConnection redis, long leaseMillis) {
    this.redis = redis;
    this.leaseMillis = leaseMillis;
  }

  private static String ifHeld(String command) {
    return "local key = KEYS[1] .. 'lock:' .. ARGV[1]"
        + " if redis.call('GET', key) ~= ARGV[2] then return {'lost'} end "
        + command
        + " return {'held'}";
  }

  @Override
  public Optional<Held> tryLock(String name) {
    Key key = new Key(name, UUID.randomUUID().toString());
    return key.isHeldAfter(TAKE) ? Optional.of(key) : Optional.empty();
  }

  private final class Key implements Held {
    private final String name;
    private final String holder;

    private Key(String name, String holder) {
      this.name = name;
      this.holder = holder;
    }

    private boolean isHeldAfter(String script) {
      return redis.run(script, name, holder, leaseMillis).getFirst().equals(HELD);
    }

    @Override
    public boolean renew() {
      return isHeldAfter(RENEW);
    }

    @Override
    public void close() {
      isHeldAfter(FREE);
    }
  }
}
