package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.warehouse.storage.BackupBucket;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The backup from which a new Warehouse is restored before it serves. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Restore(
    @Required
        @JsonPropertyDescription(
            "Location of the backups: the `destination` of a Backup, or the location given to `weir backup`.")
        BackupBucket source,
    @Size(min = 1, max = 100)
        @Pattern("^[A-Za-z0-9][-A-Za-z0-9._]*$")
        @JsonPropertyDescription(
            "ID of the backup to restore, such as `2026-05-01T030000Z`. Defaults to the newest"
                + " backup.")
        @Nullable String backupId,
    @JsonPropertyDescription("Settings of the pod that restores the backup.") PodSettings pod,
    @JsonPropertyDescription("Pod template merged into the pod that restores the backup.")
        @Nullable PodTemplate podTemplate) {

  public Restore {
    pod = SpecDefaults.orElse(pod, PodSettings.DEFAULT);
  }
}
