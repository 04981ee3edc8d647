package dev.weir.engine.stream.kafka;

import java.lang.reflect.Field;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Reaches three things for which {@code kafka-clients} has no API: the resolution of the hosts that
 * brokers advertise, a limit on the size of a response, and the ID of the topic that is being
 * fetched. If an upgrade of the library moves them, every Kafka Stream and {@code TopicReaderTest}
 * fail.
 */
final class ConsumerInternals {
  /**
   * The consumer allocates whatever size the first four bytes of a response state. The response of
   * a TLS or HTTP port states hundreds of megabytes.
   */
  static final int RESPONSE_BYTES_MAX = 32 << 20;

  private ConsumerInternals() {}

  /** Restricts a consumer that has not connected yet, and returns its view of the cluster. */
  static Metadata restrict(KafkaConsumer<?, ?> consumer, HostResolver resolver) {
    try {
      Object delegate = get(consumer, "delegate");
      Object network = get(get(delegate, "client"), "client");
      Object connections = get(network, "connectionStates");
      field(connections, "hostResolver").set(connections, resolver);
      Object selector = get(network, "selector");
      field(selector, "maxReceiveSize").setInt(selector, RESPONSE_BYTES_MAX);
      return (Metadata) get(delegate, "metadata");
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("unsupported version of kafka-clients", e);
    }
  }

  private static Object get(Object owner, String name) throws ReflectiveOperationException {
    return field(owner, name).get(owner);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
