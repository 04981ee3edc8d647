package dev.weir.crds.warehouse.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A MinIO object store that the operator deploys and manages. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.replicas == 1 || self.replicas >= 4",
    message =
        "replicas must be 1 or at least 4: with 2 or 3, the object store cannot repair " + "itself")
public record ManagedStorage(
    @Default("1")
        @Min(1)
        @Max(32)
        @JsonPropertyDescription(
            "Number of object store pods: 1, or at least 4 for redundancy. Immutable.")
        Integer replicas,
    @Default("20Gi")
        @Pattern("^[0-9]+(\\.[0-9]+)?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$")
        @Size(min = 1, max = 32)
        @JsonPropertyDescription("Size of each pod's persistent volume.")
        String size,
    @Size(max = 253)
        @JsonPropertyDescription(
            "StorageClass of the volumes. Defaults to the cluster's default class.")
        @Nullable String storageClassName,
    @JsonPropertyDescription("Resources, scheduling and metadata of the object store pods.")
        PodSettings pod,
    @JsonPropertyDescription("Pod template merged into the object store pods.")
        @Nullable PodTemplate podTemplate) {

  public ManagedStorage {
    replicas = SpecDefaults.orElse(replicas, 1);
    size = SpecDefaults.orElse(size, "20Gi");
    pod = SpecDefaults.orElse(pod, PodSettings.DEFAULT);
  }
}
