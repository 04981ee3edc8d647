package dev.weir.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.schedule.Schedule;
import dev.weir.crds.warehouse.storage.BackupBucket;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The desired state of a Backup. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.warehouseRef.name == oldSelf.warehouseRef.name",
    message = "warehouseRef cannot be changed; create a new Backup")
public record BackupSpec(
    @Required @JsonPropertyDescription("The Warehouse to back up. Immutable.")
        ObjectRef warehouseRef,
    @Required
        @JsonPropertyDescription(
            "Location of the backups. It must be outside the warehouse's own storage prefix."
                + " Deleting this resource deletes no backup.")
        BackupBucket destination,
    @JsonPropertyDescription(
            "Schedule of the backups after the first, which starts immediately. If omitted, one"
                + " backup is taken.")
        @Nullable Schedule schedule,
    @Default("false")
        @JsonPropertyDescription("Whether to start no new backups. A running backup finishes.")
        boolean suspend,
    @Min(1)
        @Max(10000)
        @JsonPropertyDescription(
            "Number of newest backups of the warehouse to retain in the destination, including"
                + " those of other Backup resources. If neither `keep` nor `keepFor` is set, all"
                + " backups are retained.")
        @Nullable Integer keep,
    @Pattern("^[1-9][0-9]{0,4}[hd]$")
        @Size(min = 2, max = 6)
        @JsonPropertyDescription(
            "Age up to which backups are retained, in hours or days, such as `36h` or `30d`. With"
                + " `keep`, a backup is retained if either field retains it. The newest backup is"
                + " always retained.")
        @Nullable String keepFor,
    @JsonPropertyDescription("Settings of the pod that takes a backup. Kubernetes only.")
        PodSettings pod,
    @JsonPropertyDescription(
            "Pod template merged into the pod that takes a backup. Kubernetes only.")
        @Nullable PodTemplate podTemplate) {

  public BackupSpec {
    pod = SpecDefaults.orElse(pod, PodSettings.DEFAULT);
  }

  /** Returns {@code keepFor} as a duration; empty if it is not set. */
  public Optional<Duration> retentionPeriod() {
    if (keepFor == null) {
      return Optional.empty();
    }
    long amount = Long.parseLong(keepFor.substring(0, keepFor.length() - 1));
    return Optional.of(keepFor.endsWith("d") ? Duration.ofDays(amount) : Duration.ofHours(amount));
  }
}
