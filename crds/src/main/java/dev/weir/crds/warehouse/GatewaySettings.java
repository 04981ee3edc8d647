package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.warehouse.endpoint.FlightSettings;
import dev.weir.crds.warehouse.endpoint.PostgresProtocol;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Settings of the SQL gateway, a small component that is always running. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.autoscaling) || self.replicas == 1",
    message = "replicas and autoscaling are mutually exclusive; use autoscaling.min instead")
@ValidationRule(
    value =
        "!has(self.postgres) || !has(self.postgres.external) || !self.postgres.external || (has(self.flight) && has(self.flight.tls))",
    message =
        "postgres.external requires flight.tls, whose Service and certificate it uses; for example: flight: {tls: {}}")
public record GatewaySettings(
    @Default("1") @Min(1) @Max(50) @JsonPropertyDescription("Number of gateway pods.")
        Integer replicas,
    @JsonPropertyDescription(
            "Scales the gateway pods with their CPU usage, instead of `replicas`. Needs metrics-server.")
        @Nullable ComponentAutoscaling autoscaling,
    @Default("50000000")
        @Min(0)
        @Max(100000000000d)
        @JsonPropertyDescription(
            "Size of each gateway's result cache in bytes; 0 disables the cache.")
        Long resultCacheBytesMax,
    @Default("10m")
        @Pattern("^([0-9]+h)?([0-9]+m)?([0-9]+s)?$")
        @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "Time without a statement after which a transaction is rolled back; `0s` selects the default.")
        String transactionIdleTimeout,
    @Default("4h")
        @Pattern("^([0-9]+h)?([0-9]+m)?([0-9]+s)?$")
        @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "Idle time after which a session's temporary tables are dropped; `0s` selects the default.")
        String temporaryTableIdleTimeout,
    @JsonPropertyDescription("Flight SQL endpoints. If omitted, only plaintext is served.")
        @Nullable FlightSettings flight,
    @JsonPropertyDescription("The PostgreSQL protocol, on port 7432 of the Service `NAME-gateway`.")
        @Nullable PostgresProtocol postgres,
    @JsonPropertyDescription("Resources, scheduling and metadata of the gateway pods.")
        PodSettings pod,
    @JsonPropertyDescription("Pod template merged into the gateway pods.")
        @Nullable PodTemplate podTemplate) {

  public GatewaySettings {
    replicas = SpecDefaults.orElse(replicas, 1);
    resultCacheBytesMax = SpecDefaults.orElse(resultCacheBytesMax, 50_000_000L);
    transactionIdleTimeout = SpecDefaults.orElse(transactionIdleTimeout, "10m");
    temporaryTableIdleTimeout = SpecDefaults.orElse(temporaryTableIdleTimeout, "4h");
    pod = SpecDefaults.orElse(pod, PodSettings.DEFAULT);
  }
}
