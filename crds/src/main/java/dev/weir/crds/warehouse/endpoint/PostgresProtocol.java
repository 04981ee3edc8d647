package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;

/** The gateway's endpoint of the PostgreSQL protocol. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!(has(self.external) && self.external && has(self.allowCleartext) && self.allowCleartext)",
    message =
        "external and allowCleartext are mutually exclusive, because tokens could cross a public network unencrypted")
public record PostgresProtocol(
    @Default("false")
        @JsonPropertyDescription(
            "Whether clients may send their tokens without TLS, for example inside a service mesh.")
        Boolean allowCleartext,
    @Default("false")
        @JsonPropertyDescription(
            "Adds port 7432 to the Service `NAME-flight`, and serves it with the certificate of `flight.tls` instead of the gateway's own.")
        Boolean external,
    @Default("1000")
        @Min(1)
        @Max(100000)
        @JsonPropertyDescription("Maximum number of connections to each gateway pod.")
        Integer connectionsMax) {

  /** The settings that apply if the field is omitted. */
  public static final PostgresProtocol DEFAULT = new PostgresProtocol(null, null, null);

  public PostgresProtocol {
    allowCleartext = SpecDefaults.orElse(allowCleartext, false);
    external = SpecDefaults.orElse(external, false);
    connectionsMax = SpecDefaults.orElse(connectionsMax, 1_000);
  }
}
