package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The Flight SQL endpoints of the gateway. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.plaintext) || self.plaintext || has(self.tls)",
    message =
        "plaintext: false requires tls, because Flight SQL would have no port; for example: tls: {}")
public record FlightSettings(
    @Default("true")
        @JsonPropertyDescription("Whether the gateway serves Flight SQL without TLS on port 7410.")
        Boolean plaintext,
    @JsonPropertyDescription("Flight SQL over TLS, on port 7411 of the Service `NAME-flight`.")
        @Nullable FlightTls tls) {

  public FlightSettings {
    plaintext = SpecDefaults.orElse(plaintext, true);
  }
}
