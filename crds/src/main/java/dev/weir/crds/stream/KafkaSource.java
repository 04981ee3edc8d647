package dev.weir.crds.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Kafka topic whose records are upserted into a table. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.requireTls || !has(self.tlsSecretRef)",
    message = "tlsSecretRef requires requireTls")
public record KafkaSource(
    @Required @Size(min = 1, max = 20) @JsonPropertyDescription("Brokers as `host:port`.")
        List<String> bootstrapServers,
    @Required
        @Pattern("^[A-Za-z0-9._-]+$")
        @Size(min = 1, max = 249)
        @JsonPropertyDescription("Name of the topic.")
        String topic,
    @Default("Json")
        @JsonPropertyDescription(
            "Format of the record values: a JSON object per row, or Debezium's JSON envelope.")
        Format format,
    @Default("Earliest")
        @JsonPropertyDescription("Where a new or resynchronized Stream starts to read.")
        StartPosition startPosition,
    @Required
        @Pattern(StreamSpec.DOTTED_NAME)
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Target table as `namespace.table`. It must exist and have a primary key.")
        String table,
    @Default("true") @JsonPropertyDescription("Whether to connect with TLS.") Boolean requireTls,
    @JsonPropertyDescription(
            "Secret with `ca.crt` to verify the brokers, `tls.crt` and `tls.key` as the client "
                + "certificate, or all three. The JVM's CAs apply without `ca.crt`.")
        @Nullable ObjectRef tlsSecretRef,
    @JsonPropertyDescription("SASL authentication.") @Nullable KafkaSasl sasl) {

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

  public KafkaSource {
    bootstrapServers = SpecDefaults.copyOf(bootstrapServers);
    format = SpecDefaults.orElse(format, Format.JSON);
    startPosition = SpecDefaults.orElse(startPosition, StartPosition.EARLIEST);
    requireTls = SpecDefaults.orElse(requireTls, true);
  }
}
