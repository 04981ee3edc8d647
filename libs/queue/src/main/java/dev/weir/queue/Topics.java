package dev.weir.queue;

import dev.weir.contracts.error.WeirException;
import java.util.function.Consumer;

/**
 * Publish and subscribe between processes. A subscriber gets the messages of one sender in the
 * order in which they were sent, and none that were sent while it was not subscribed. So a message
 * only says that something has changed; the data itself is stored elsewhere. Thread-safe.
 */
public interface Topics {
  /** Of topic and message together, in UTF-8. */
  int BYTES_MAX = 7_900;

  /**
   * Sends a message.
   *
   * @param topic without line breaks
   * @throws WeirException BAD_REQUEST when it is too long
   */
  void publish(String topic, String message);

  /**
   * Calls {@code listener} with every message of the topic, also with this process's own, one after
   * another. It must not block.
   */
  Subscription subscribe(String topic, Consumer<String> listener);

  /** Ends the calls of a listener. */
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }
}
