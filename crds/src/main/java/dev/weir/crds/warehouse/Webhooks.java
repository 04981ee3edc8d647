package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Restrictions on the webhooks of reports. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Webhooks(
    @Size(max = 50)
        @JsonPropertyDescription(
            "Secrets that reports may reference in a webhook's `urlSecretRef`. Only "
                + "these are made available to the pods that send reports.")
        List<ObjectRef> secretRefs,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Non-public hosts, IP addresses and networks that webhooks may call.")
        List<String> allow) {

  public Webhooks {
    secretRefs = SpecDefaults.copyOf(secretRefs);
    allow = SpecDefaults.copyOf(allow);
  }
}
