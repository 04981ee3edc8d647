package dev.weir.engine.stream.source;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a Stream that reads a Kafka topic. They name secrets but never contain them.
 *
 * @param bootstrapServers addresses as {@code host:port}
 * @param startPosition where to start if the table has no offsets of this Stream
 * @param table the target as {@code namespace.table}
 * @param requireTls false to connect without TLS
 * @param tlsSecret a secret with {@code ca.crt}, with {@code tls.crt} and {@code tls.key}, or with
 *     all three
 * @param saslSecret a secret with {@code username} and {@code password}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KafkaSettings(
    List<String> bootstrapServers,
    String topic,
    Format format,
    StartPosition startPosition,
    String table,
    Boolean requireTls,
    @Nullable String tlsSecret,
    @Nullable SaslMechanism saslMechanism,
    @Nullable String saslSecret) {
  private static final Pattern ADDRESS =
      Pattern.compile("(?:([A-Za-z0-9][A-Za-z0-9._-]*)|\\[([0-9a-fA-F:.]+)]):([0-9]{1,5})");
  private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");
  private static final int SERVERS_MAX = 20;

  /** The format of record values. */
  public enum Format {
    @JsonProperty("Json")
    JSON,
    @JsonProperty("Debezium")
    DEBEZIUM
  }

  /** The position at which a new Stream starts. */
  public enum StartPosition {
    @JsonProperty("Earliest")
    EARLIEST,
    @JsonProperty("Latest")
    LATEST
  }

  /** The supported SASL mechanisms. */
  public enum SaslMechanism {
    @JsonProperty("PLAIN")
    PLAIN,
    @JsonProperty("SCRAM-SHA-256")
    SCRAM_SHA_256,
    @JsonProperty("SCRAM-SHA-512")
    SCRAM_SHA_512;

    /** Returns Kafka's name of the mechanism. */
    public String text() {
      return name().replace('_', '-');
    }
  }

  public KafkaSettings {
    bootstrapServers = bootstrapServers == null ? List.of() : List.copyOf(bootstrapServers);
    format = format == null ? Format.JSON : format;
    startPosition = startPosition == null ? StartPosition.EARLIEST : startPosition;
    requireTls = requireTls == null || requireTls;
  }

  public TableIdentifier target() {
    return TargetNames.table(table);
  }

  /** Returns the hosts of the bootstrap servers, without ports or brackets. */
  public List<String> hosts() {
    return bootstrapServers.stream().map(KafkaSettings::host).toList();
  }

  private static String host(String server) {
    Matcher address = ADDRESS.matcher(server);
    int port = address.matches() ? Integer.parseInt(address.group(3)) : 0;
    if (port < 1 || port > 65_535) {
      // The value is not quoted, because a URL may contain a password.
      throw StreamErrors.invalid(
          "kafka.bootstrapServers has an invalid address",
          "Specify each server as host:port, without a scheme or credentials.");
    }
    return address.group(1) == null ? address.group(2) : address.group(1);
  }

  void check() {
    if (hosts().isEmpty() || bootstrapServers.size() > SERVERS_MAX) {
      throw StreamErrors.invalid(
          "kafka.bootstrapServers must have 1 to " + SERVERS_MAX + " addresses",
          "Specify each server as host:port.");
    }
    if (topic == null || !TOPIC.matcher(topic).matches()) {
      throw StreamErrors.invalid(
          "kafka.topic is missing or is not a valid topic name",
          "Use letters, digits, periods, underscores and hyphens.");
    }
    TargetNames.check("kafka.table", table);
    if ((saslMechanism == null) != (saslSecret == null)) {
      throw StreamErrors.invalid(
          "kafka.saslMechanism and kafka.saslSecret require each other", "Set both or neither.");
    }
    if (tlsSecret != null && !requireTls) {
      throw StreamErrors.invalid(
          "kafka.tlsSecret requires TLS", "Remove tlsSecret, or set requireTls to true.");
    }
  }
}
