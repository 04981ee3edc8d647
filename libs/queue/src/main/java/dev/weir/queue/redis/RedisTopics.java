package dev.weir.queue.redis;

import dev.weir.contracts.error.WeirException;
import dev.weir.queue.InProcessTopics;
import dev.weir.queue.Topics;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.redisson.api.listener.MessageListener;
import org.redisson.client.codec.StringCodec;

/**
 * Delivers messages through one Redis channel. Messages are lost while Redis is unreachable.
 * Thread-safe.
 */
final class RedisTopics implements Topics {
  private static final long START_SECONDS = 10;

  private final RedisConnection redis;
  private final String channel;
  private final InProcessTopics listeners = new InProcessTopics();
  private final CountDownLatch tried = new CountDownLatch(1);
  private boolean listening;

  RedisTopics(RedisConnection redis) {
    this.redis = redis;
    this.channel = redis.root() + "messages";
  }

  /**
   * Subscribes to the channel unless already subscribed. Call it again after a failure.
   *
   * @throws WeirException UNAVAILABLE
   */
  synchronized void listen() {
    if (listening) {
      return;
    }
    MessageListener<String> listener = (unused, text) -> deliver(text);
    try {
      redis.execute(
          client ->
              client
                  .getTopic(channel, StringCodec.INSTANCE)
                  .addListenerAsync(String.class, listener));
      // From now on Redisson resubscribes automatically.
      listening = true;
    } finally {
      tried.countDown();
    }
  }

  private void deliver(String text) {
    int end = text.indexOf('\n');
    if (end >= 0) {
      listeners.publish(text.substring(0, end), text.substring(end + 1));
    }
  }

  @Override
  public void publish(String topic, String message) {
    InProcessTopics.requireWithinSizeLimit(topic, message);
    redis.execute(
        client ->
            client.getTopic(channel, StringCodec.INSTANCE).publishAsync(topic + "\n" + message));
  }

  /** Subscribes, and waits until the channel subscription is active or has failed. */
  @Override
  public Subscription subscribe(String topic, Consumer<String> listener) {
    Subscription subscription = listeners.subscribe(topic, listener);
    try {
      boolean ignored = tried.await(START_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return subscription;
  }
}
