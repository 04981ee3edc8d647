package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.redisson.Redisson;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/**
 * The Redis client. It connects on first use and reconnects automatically, so Redis may be down at
 * any time. Thread-safe.
 */
final class RedisConnection implements AutoCloseable {
  private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Overall timeout of a response, longer than any of Redisson's own timeouts. It is needed because
   * Redisson sometimes never completes a command whose cluster node has just died.
   */
  private static final long RESPONSE_SECONDS_MAX = 8;

  private final RedisConfig config;
  private final Config clientConfig;
  private final String root;
  private volatile @Nullable RedissonClient client;
  private volatile boolean closed;
  private @Nullable RuntimeException connectFailure;
  private long connectFailedNanos;

  RedisConnection(RedisConfig config) {
    this.config = config;
    // The braces are a hash tag, which keeps a warehouse's keys in one Redis Cluster slot.
    this.root = "{" + config.prefix() + "}:";
    this.clientConfig = RedisClients.configure(config);
  }

  /** Returns the prefix of this warehouse's keys. */
  String root() {
    return root;
  }

  /**
   * Runs a Lua script with {@link #root} as its only key.
   *
   * @return the strings that the script returns
   * @throws WeirException UNAVAILABLE
   */
  List<String> run(String script, Object... arguments) {
    return execute(connected -> evaluate(connected, script, arguments));
  }

  private CompletionStage<List<String>> evaluate(
      RedissonClient connected, String script, Object... arguments) {
    return connected
        .getScript(StringCodec.INSTANCE)
        .evalAsync(
            RScript.Mode.READ_WRITE, script, RScript.ReturnType.LIST, List.of(root), arguments);
  }

  /**
   * Sends a request and waits for the response, even if the thread is interrupted, so that a
   * claimed job is not lost.
   *
   * @throws WeirException UNAVAILABLE
   */
  <T> T execute(Function<RedissonClient, CompletionStage<T>> request) {
    try {
      RedissonClient connected = client;
      return await(request.apply(connected == null ? connect() : connected));
    } catch (RuntimeException e) {
      throw RedisFailures.translate(config, e);
    }
  }

  private static <T> T await(CompletionStage<T> response) {
    return response
        .toCompletableFuture()
        .copy()
        .orTimeout(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS)
        .join();
  }

  /**
   * Connects to Redis, and discards the client if its first connection fails. Otherwise Redisson
   * would keep trying the master that Sentinel reported at that time, because it watches for
   * failovers only after a successful connection.
   */
  private synchronized RedissonClient connect() {
    RedissonClient connected = client;
    if (connected != null) {
      return connected;
    }
    if (connectFailure != null
        && (closed || System.nanoTime() - connectFailedNanos < RECONNECT_NANOS)) {
      throw connectFailure;
    }
    RedissonClient created = Redisson.create(clientConfig);
    try {
      List<String> unused = await(evaluate(created, "return {}"));
    } catch (RuntimeException e) {
      created.shutdown();
      connectFailure = e;
      connectFailedNanos = System.nanoTime();
      throw e;
    }
    client = created;
    if (closed) {
      created.shutdown();
    }
    return created;
  }

  @Override
  public void close() {
    closed = true;
    RedissonClient connected = client;
    if (connected != null) {
      connected.shutdown();
    }
  }
}
