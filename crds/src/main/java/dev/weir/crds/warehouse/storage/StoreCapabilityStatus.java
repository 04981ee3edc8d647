package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.meta.v1.MetaStatus;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of probing the object store for an operation that some stores lack. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StoreCapabilityStatus(
    @Required @JsonPropertyDescription("`conditionalWrites` or `multipartUploads`.") String name,
    @Required @JsonPropertyDescription("Whether the store passed the probe.") Boolean supported,
    @JsonPropertyDescription("How the store failed the probe, and the features that this affects.")
        @Nullable String message) {

  /** Returns the results of a meta member's probe; empty until it has finished. */
  public static List<StoreCapabilityStatus> of(MetaStatus member) {
    return member.getStoreCapabilitiesList().stream()
        .map(
            probed ->
                probed.getProblem().isEmpty()
                    ? new StoreCapabilityStatus(probed.getName(), true, null)
                    : new StoreCapabilityStatus(probed.getName(), false, probed.getProblem()))
        .toList();
  }

  /** Returns the message of each capability that the store lacks. */
  public static List<String> problems(List<StoreCapabilityStatus> capabilities) {
    return capabilities.stream()
        .filter(capability -> !capability.supported())
        .map(capability -> String.valueOf(capability.message()))
        .toList();
  }
}
