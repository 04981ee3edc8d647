package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** Settings of the SQL gateway, a small component that is always running. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GatewaySettings(
    @Default("1") @Min(1) @Max(50) @JsonPropertyDescription("Number of gateway pods.")
        Integer replicas,
    @Default("50000000")
        @Min(0)
        @Max(100000000000d)
        @JsonPropertyDescription(
            "Size of each gateway's result cache in bytes; 0 disables the cache.")
        Long resultCacheBytesMax,
    @JsonPropertyDescription("Resources, scheduling and metadata of the gateway pods.")
        PodSettings pod) {

  public GatewaySettings {
    replicas = SpecDefaults.orElse(replicas, 1);
    resultCacheBytesMax = SpecDefaults.orElse(resultCacheBytesMax, 50_000_000L);
    pod = SpecDefaults.orElse(pod, PodSettings.DEFAULT);
  }
}
