package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The state of an idle cluster in which one node keeps running with few resources. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "duration(self.after) >= duration('1s')",
    message = "after must be at least 1s")
public record Standby(
    @Default("1m")
        @Pattern("^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$")
        @Size(min = 2, max = 15)
        @JsonPropertyDescription(
            "Idle time after which the cluster enters standby. Changing it replaces the pods.")
        String after,
    @Default("100m")
        @Pattern("^[0-9]+(\\.[0-9]+)?m?$")
        @Size(min = 1, max = 16)
        @JsonPropertyDescription("CPU request in standby. A lower request of the node is retained.")
        String cpu,
    @Default("512Mi")
        @Pattern("^[0-9]+(\\.[0-9]+)?(k|M|G|Ki|Mi|Gi)?$")
        @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "Memory request in standby. A lower request of the node is retained.")
        String memory) {

  public Standby {
    after = SpecDefaults.orElse(after, "1m");
    cpu = SpecDefaults.orElse(cpu, "100m");
    memory = SpecDefaults.orElse(memory, "512Mi");
  }
}
