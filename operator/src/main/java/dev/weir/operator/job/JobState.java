package dev.weir.operator.job;

import dev.weir.apply.backup.AttemptHistory;
import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.contracts.backup.BackupResult;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a backup or restore Job. The attempt ends when the pod's main container
 * does, even if a sidecar keeps the Job running.
 *
 * @param pod the Job's only pod; null before it is created and after it is deleted
 * @param container the name of the main container
 */
record JobState(Job job, @Nullable Pod pod, String container) {

  static boolean isFinished(Job job) {
    return isComplete(job) || condition(job, "Failed").isPresent();
  }

  static boolean isComplete(Job job) {
    return condition(job, "Complete").isPresent();
  }

  boolean hasStarted() {
    return main().filter(state -> state.getWaiting() == null).isPresent();
  }

  boolean isHeldBySidecar() {
    return terminated().isPresent()
        && containers().anyMatch(other -> other.getState().getTerminated() == null);
  }

  /** Adds the result, if there is one, to a history whose running attempt is this Job's. */
  AttemptHistory addTo(AttemptHistory history, Instant now) {
    Optional<ContainerStateTerminated> terminated = terminated();
    if (terminated.isPresent()) {
      return addTo(history, terminated.get(), now);
    }
    Optional<JobCondition> complete = condition(job, "Complete");
    if (complete.isPresent()) {
      return history.succeededWithoutResult(
          "The pod of Job " + name() + " was deleted before the operator read its result.",
          time(complete.get().getLastTransitionTime(), now));
    }
    return condition(job, "Failed")
        .map(
            failed ->
                history.interrupted(
                    "Job " + name() + " failed: " + podFailure().orElse("its pod was deleted"),
                    "It is retried.",
                    time(failed.getLastTransitionTime(), now)))
        .orElse(history);
  }

  private AttemptHistory addTo(AttemptHistory history, ContainerStateTerminated end, Instant now) {
    Instant time = time(end.getFinishedAt(), now);
    int exitCode = end.getExitCode();
    Optional<BackupResult> result =
        Optional.ofNullable(end.getMessage()).flatMap(BackupResult::parse);
    if (result.isPresent()) {
      return history.finished(result.get(), exitCode == BackupEnvironment.EXIT_PERMANENT, time);
    }
    String cause = podFailure().orElse(describe(end.getReason(), null));
    return history.interrupted(
        "Job %s ended with exit code %d (%s) and reported no result"
            .formatted(name(), exitCode, cause),
        "OOMKilled".equals(end.getReason())
            ? "Increase the memory in pod.resources."
            : "See: kubectl logs -n " + job.getMetadata().getNamespace() + " job/" + name(),
        time);
  }

  /** Returns the cause for which the pod as a whole failed, such as an eviction. */
  private Optional<String> podFailure() {
    return Optional.ofNullable(pod)
        .map(Pod::getStatus)
        .filter(status -> status.getReason() != null)
        .map(status -> describe(status.getReason(), status.getMessage()));
  }

  private Optional<ContainerStateTerminated> terminated() {
    return main().map(ContainerState::getTerminated);
  }

  private Optional<ContainerState> main() {
    return containers()
        .filter(status -> status.getName().equals(container))
        .findFirst()
        .map(ContainerStatus::getState);
  }

  private Stream<ContainerStatus> containers() {
    return pod == null ? Stream.empty() : pod.getStatus().getContainerStatuses().stream();
  }

  private String name() {
    return job.getMetadata().getName();
  }

  private static Optional<JobCondition> condition(Job job, String type) {
    return Stream.ofNullable(job.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .filter(
            condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
        .findFirst();
  }

  private static String describe(@Nullable String reason, @Nullable String message) {
    return Objects.requireNonNullElse(reason, "Unknown") + (message == null ? "" : ": " + message);
  }

  private static Instant time(@Nullable String timestamp, Instant otherwise) {
    return timestamp == null ? otherwise : Instant.parse(timestamp);
  }
}
