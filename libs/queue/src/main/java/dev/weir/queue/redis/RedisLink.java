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
 * The client of Redis. It connects on first use and reconnects by itself, so Redis may be down at
 * any time. Thread-safe.
 */
final class RedisLink implements AutoCloseable {
  private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Above all of Redisson's own timeouts. It sometimes never completes a command whose cluster node
   * has just died.
   */
  private static final long RESPONSE_SECONDS_MAX = 8;

  private final RedisConfig config;
  private final Config clientConfig;
  private final String root;
  private volatile @Nullable RedissonClient client;
  private volatile boolean closed;
  private @Nullable RuntimeException connectFailure;
  private long connectFailedNanos;

  RedisLink(RedisConfig config) {
    this.config = config;
    // The braces keep the keys of a warehouse on one server of a Redis Cluster.
    this.root = "{" + config.prefix() + "}:";
    this.clientConfig = RedisClients.configure(config);
  }

  /** What a key of this warehouse begins with. */
  String root() {
    return root;
  }

  /**
   * Runs a script, which gets {@link #root} as its key.
   *
   * @return the strings that it returns
   * @throws WeirException UNAVAILABLE
   */
  List<String> run(String script, Object... arguments) {
    return ask(connected -> evaluate(connected, script, arguments));
  }

  private CompletionStage<List<String>> evaluate(
      RedissonClient connected, String script, Object... arguments) {
    return connected
        .getScript(StringCodec.INSTANCE)
        .evalAsync(
            RScript.Mode.READ_WRITE, script, RScript.ReturnType.LIST, List.of(root), arguments);
  }

  /**
   * Waits for a response, even when the thread is interrupted, so that a claimed job is not lost.
   *
   * @throws WeirException UNAVAILABLE
   */
  <T> T ask(Function<RedissonClient, CompletionStage<T>> request) {
    try {
      RedissonClient connected = client;
      return await(request.apply(connected == null ? connect() : connected));
    } catch (RuntimeException e) {
      throw RedisFailures.toWeir(config, e);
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
   * Discards a client whose first connection fails: Redisson would keep the master that Sentinel
   * named at that time, and not watch for a failover until it has reached that master.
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
