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
 * Delivers messages to the subscribers in this process. Used alone in a single process; otherwise
 * the distributed implementations feed it the messages that they receive. Thread-safe.
 */
public final class InProcessTopics implements Topics {
  private static final Logger LOG = LoggerFactory.getLogger(InProcessTopics.class);

  private final Map<String, List<Consumer<String>>> byTopic = new ConcurrentHashMap<>();

  /** Delivers one message at a time, so that every listener receives messages in order. */
  @Override
  public synchronized void publish(String topic, String message) {
    requireWithinSizeLimit(topic, message);
    for (Consumer<String> listener : byTopic.getOrDefault(topic, List.of())) {
      try {
        listener.accept(message);
      } catch (RuntimeException e) {
        LOG.atError().addKeyValue("topic", topic).setCause(e).log("a topic listener failed");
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
   * Rejects a message that exceeds {@link Topics#BYTES_MAX}.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static void requireWithinSizeLimit(String topic, String message) {
    int bytes =
        topic.getBytes(StandardCharsets.UTF_8).length
            + message.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The message to topic " + topic + " is too large: it has " + bytes + " bytes.",
          "Send at most "
              + BYTES_MAX
              + " bytes, or store the data elsewhere and send a reference.");
    }
  }
}
