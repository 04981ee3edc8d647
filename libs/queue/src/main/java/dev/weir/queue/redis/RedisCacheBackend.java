package dev.weir.queue.redis;

import dev.weir.contracts.cache.CacheBackend;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.redisson.api.RScript;
import org.redisson.client.codec.ByteArrayCodec;

/**
 * A cache back end in Redis. It enforces its size limit itself, by evicting the entries that were
 * written first, because a Redis that also holds jobs must not evict keys. Thread-safe.
 */
public final class RedisCacheBackend implements CacheBackend {
  private static final String FIND = "return redis.call('GET', KEYS[1] .. 'cache:' .. ARGV[1])";

  /** An expired entry stays in the totals until it is evicted. */
  private static final String PUT =
      """
      local key, value, lifetime, now = ARGV[1], ARGV[2], ARGV[3], ARGV[4]
      local bytesMax, entriesMax, ageMax = tonumber(ARGV[5]), tonumber(ARGV[6]), ARGV[7]
      local prefix, order, sizes = KEYS[1] .. 'cache:', KEYS[1] .. 'cache-order', KEYS[1] .. 'cache-sizes'
      local total = tonumber(redis.call('HGET', sizes, '') or 0)
      local function remove(entry)
        total = total - tonumber(redis.call('HGET', sizes, entry) or 0)
        redis.call('DEL', prefix .. entry)
        redis.call('HDEL', sizes, entry)
        redis.call('ZREM', order, entry)
      end
      if redis.call('ZSCORE', order, key) then remove(key) end
      while total + #value > bytesMax or redis.call('ZCARD', order) >= entriesMax do
        local oldest = redis.call('ZRANGE', order, 0, 0)[1]
        if not oldest then
          redis.call('DEL', sizes)
          total = 0
          break
        end
        remove(oldest)
      end
      redis.call('SET', prefix .. key, value, 'PX', lifetime)
      redis.call('ZADD', order, now, key)
      redis.call('HSET', sizes, key, #value, '', string.format('%d', total + #value))
      redis.call('PEXPIRE', order, ageMax)
      redis.call('PEXPIRE', sizes, ageMax)
      """;

  private final RedisConnection redis;
  private final long bytesMax;
  private final InstantSource clock;

  private RedisCacheBackend(RedisConfig config, long bytesMax, InstantSource clock) {
    this.redis = new RedisConnection(config);
    this.bytesMax = bytesMax;
    this.clock = clock;
  }

  /** Opens the back end and connects in the background. Redis may be down at any time. */
  public static RedisCacheBackend open(RedisConfig config, long bytesMax, InstantSource clock) {
    RedisCacheBackend backend = new RedisCacheBackend(config, bytesMax, clock);
    Thread.ofPlatform().daemon().name("cache-connect").start(backend::connect);
    return backend;
  }

  private void connect() {
    try {
      List<String> unused = redis.run("return {}");
    } catch (WeirException unavailable) {
      // The first use of the cache tries again and reports the failure.
    }
  }

  @Override
  public long bytesMax() {
    return bytesMax;
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public Optional<byte[]> find(String key) {
    return run(FIND, bytes(key));
  }

  @Override
  public void put(String key, byte[] value, Duration lifetime) {
    Optional<byte[]> unused =
        run(
            PUT,
            bytes(key),
            value,
            bytes(lifetime.toMillis()),
            bytes(clock.millis()),
            bytes(bytesMax),
            bytes(ENTRIES_MAX),
            bytes(AGE_MAX.toMillis()));
  }

  private Optional<byte[]> run(String script, Object... arguments) {
    return Optional.ofNullable(
        redis.<byte[]>execute(
            client ->
                client
                    .getScript(ByteArrayCodec.INSTANCE)
                    .evalAsync(
                        RScript.Mode.READ_WRITE,
                        script,
                        RScript.ReturnType.VALUE,
                        List.of(redis.root()),
                        arguments)));
  }

  private static byte[] bytes(Object argument) {
    return argument.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    redis.close();
  }
}
