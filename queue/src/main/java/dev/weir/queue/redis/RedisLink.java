package dev.weir.queue.redis;

import dev.weir.contracts.config.Authorities;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.redisson.Redisson;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisAuthRequiredException;
import org.redisson.client.RedisException;
import org.redisson.client.RedisLoadingException;
import org.redisson.client.RedisOutOfMemoryException;
import org.redisson.client.RedisWrongPasswordException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/**
 * The way to Redis. It need not answer when this is made, and is connected to again when it was
 * lost. Thread-safe.
 */
final class RedisLink implements AutoCloseable {
  private static final int NETWORK_THREADS = 2;
  private static final int CONNECTIONS_MAX = 16;
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final String REPLY_END = ". channel: ";

  private final RedisConfig config;
  private final String root;
  private final RedissonClient client;
  private final RScript scripts;

  RedisLink(RedisConfig config) {
    this.config = config;
    // The braces keep the keys of a warehouse on one server of a Redis Cluster.
    this.root = "{" + config.prefix() + "}:";
    this.client = Redisson.create(client(config));
    this.scripts = client.getScript(StringCodec.INSTANCE);
  }

  private static Config client(RedisConfig config) {
    Config client = new Config();
    client
        .setCodec(StringCodec.INSTANCE)
        .setUsername(config.user())
        .setPassword(config.password())
        .setNettyThreads(NETWORK_THREADS)
        // One thread gives listeners their messages in order.
        .setThreads(1)
        .setLazyInitialization(true)
        .setReferenceEnabled(false);
    if (config.authorities() != null) {
      client.setSslTrustManagerFactory(Authorities.read(config.authorities()));
    }
    client
        .useSingleServer()
        .setAddress(config.address())
        .setDatabase(config.database())
        .setConnectionPoolSize(CONNECTIONS_MAX)
        .setConnectionMinimumIdleSize(1)
        .setSubscriptionConnectionPoolSize(1)
        .setSubscriptionConnectionMinimumIdleSize(1)
        .setConnectTimeout(TIMEOUT_MILLIS)
        .setTimeout(TIMEOUT_MILLIS)
        // Only a failed ping closes a connection whose peer drops packets; the default is 30 s.
        .setPingConnectionInterval(TIMEOUT_MILLIS)
        // A call that was sent twice could be done twice: whoever asks decides whether to ask
        // again.
        .setRetryAttempts(0);
    return client;
  }

  /** What a key of this warehouse begins with. */
  String root() {
    return root;
  }

  /**
   * Runs a script, which gets {@link #root} as its key.
   *
   * @return the texts that it answers with
   * @throws WeirException UNAVAILABLE
   */
  List<String> run(String script, Object... arguments) {
    return ask(
        unused ->
            scripts.evalAsync(
                RScript.Mode.READ_WRITE,
                script,
                RScript.ReturnType.LIST,
                List.of(root),
                arguments));
  }

  /**
   * Waits for an answer, also when the thread is interrupted: a job that was given out is not lost
   * on the way.
   *
   * @throws WeirException UNAVAILABLE
   */
  <T> T ask(Function<RedissonClient, CompletionStage<T>> question) {
    try {
      return question.apply(client).toCompletableFuture().join();
    } catch (RuntimeException e) {
      throw unavailable(
          e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
    }
  }

  /** Without the cause, whose message has the arguments of the call in it. */
  private WeirException unavailable(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    String reason =
        switch (cause) {
          case RedisOutOfMemoryException e -> "has used up its memory (maxmemory)";
          case RedisLoadingException e -> "still reads its data from disk";
          case RedisAuthRequiredException e -> "wants a user name and a password";
          case RedisWrongPasswordException e -> "does not know the user name and the password";
          default ->
              // What Redis itself says, without the call that Redisson adds.
              cause.getClass() == RedisException.class && message.contains(REPLY_END)
                  ? "refuses: " + message.substring(0, message.indexOf(REPLY_END))
                  : "does not answer";
        };
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Redis at " + config.address() + " " + reason + ".",
        "Jobs go on when it works again; everything else does without it.");
  }

  @Override
  public void close() {
    client.shutdown();
  }
}
