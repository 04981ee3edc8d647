package dev.weir.crds.stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Required;

/** The SASL authentication of a Kafka client. */
public record KafkaSasl(
    @Required @JsonPropertyDescription("The SASL mechanism.") Mechanism mechanism,
    @Required @JsonPropertyDescription("Secret with the keys `username` and `password`.")
        ObjectRef secretRef) {

  /** The supported mechanisms, named as in Kafka. */
  public enum Mechanism {
    @JsonProperty("PLAIN")
    PLAIN,
    @JsonProperty("SCRAM-SHA-256")
    SCRAM_SHA_256,
    @JsonProperty("SCRAM-SHA-512")
    SCRAM_SHA_512
  }
}
