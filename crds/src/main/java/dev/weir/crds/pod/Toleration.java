package dev.weir.crds.pod;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A Kubernetes toleration, which allows pods to be scheduled on nodes with a matching taint. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.operator != 'Exists' || !has(self.value)",
    message = "a toleration with operator Exists must not have a value")
public record Toleration(
    @Size(max = 316) @JsonPropertyDescription("Taint key to match. Matches all keys if omitted.")
        @Nullable String key,
    @Default("Equal")
        @JsonPropertyDescription(
            "Equal matches taints with the given value; Exists matches any value.")
        TolerationOperator operator,
    @Size(max = 63) @JsonPropertyDescription("Taint value to match with operator Equal.")
        @Nullable String value,
    @Size(max = 32)
        @JsonPropertyDescription(
            "Taint effect to match: `NoSchedule`, `PreferNoSchedule` or `NoExecute`. "
                + "Matches all effects if omitted.")
        @Nullable String effect) {

  public Toleration {
    operator = SpecDefaults.orElse(operator, TolerationOperator.EQUAL);
  }
}
