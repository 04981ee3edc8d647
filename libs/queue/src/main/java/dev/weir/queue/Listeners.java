package dev.weir.queue;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who listens in this process. All there is where there is only one process; otherwise it is given
 * what comes from the others. Thread-safe.
 */
public final class Listeners implements Topics {
  private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

  private final Map<String, List<Consumer<String>>> byTopic = new ConcurrentHashMap<>();

  /** One message after another, so that each listener has them in their order. */
  @Override
  public synchronized void publish(String topic, String message) {
    requireShort(topic, message);
    for (Consumer<String> listener : byTopic.getOrDefault(topic, List.of())) {
      try {
        listener.accept(message);
      } catch (RuntimeException e) {
        LOG.atError().addKeyValue("topic", topic).setCause(e).log("a listener failed");
      }
    }
  }

  @Override
  public Subscription subscribe(String topic, Consumer<String> listener) {
    byTopic.computeIfAbsent(topic, unused -> new CopyOnWriteArrayList<>()).add(listener);
    return () ->
        byTopic.computeIfPresent(
            topic,
            (unused, listeners) -> {
              listeners.remove(listener);
              return listeners.isEmpty() ? null : listeners;
            });
  }

  /**
   * Refuses what is longer than {@link Topics#BYTES_MAX}.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static void requireShort(String topic, String message) {
    int bytes =
        topic.getBytes(StandardCharsets.UTF_8).length
            + message.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The message to " + topic + " has " + bytes + " bytes.",
          "Send up to " + BYTES_MAX + ", or where the rest is.");
    }
  }
}
