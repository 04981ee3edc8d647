package dev.weir.queue;

import dev.weir.contracts.error.WeirException;
import java.util.function.Consumer;

/**
 * Publish-subscribe messaging between processes. A subscriber receives each sender's messages in
 * order, and misses those sent while it was not subscribed. Messages should therefore only signal a
 * change, with the data stored elsewhere. Thread-safe.
 */
public interface Topics {
  /** Maximum combined size of topic and message, in UTF-8. */
  int BYTES_MAX = 7_900;

  /**
   * Publishes a message.
   *
   * @param topic must not contain line breaks
   * @throws WeirException BAD_REQUEST if the message is too large
   */
  void publish(String topic, String message);

  /**
   * Calls {@code listener} with each message on the topic, one at a time, including messages from
   * this process. The listener must not block.
   */
  Subscription subscribe(String topic, Consumer<String> listener);

  /** A listener registration. Closing it stops the delivery of messages. */
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }
}
