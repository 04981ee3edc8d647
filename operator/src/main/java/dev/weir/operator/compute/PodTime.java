package dev.weir.operator.compute;

import dev.weir.crds.cluster.ClusterUsage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Advances the pod time of a cluster from its stored status, so that counting survives a restart of
 * the operator. Kubernetes records when a pod started, but not when a deleted pod ended. Has no
 * side effects.
 */
final class PodTime {
  /** How often the counters are written while the pods stay the same. */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final double MILLIS = 1e3;

  /**
   * A pod that occupies a Kubernetes node.
   *
   * @param terminating whether it is about to end; false long after its grace period, because a pod
   *     on a lost node can remain for days
   */
  record LivePod(long startSecond, long milliCores, boolean terminating) {
    static Optional<LivePod> of(Pod pod, Instant now) {
      PodStatus status = pod.getStatus();
      if (status == null
          || status.getStartTime() == null
          || "Failed".equals(status.getPhase())
          || "Succeeded".equals(status.getPhase())) {
        return Optional.empty();
      }
      long milliCores =
          pod.getSpec().getContainers().stream()
              .map(container -> container.getResources())
              .filter(Objects::nonNull)
              .map(resources -> resources.getRequests().get("cpu"))
              .filter(Objects::nonNull)
              .mapToLong(cpu -> Math.round(cpu.getNumericalAmount().doubleValue() * MILLIS))
              .sum();
      return Optional.of(
          new LivePod(
              Instant.parse(status.getStartTime()).getEpochSecond(),
              milliCores,
              pod.isMarkedForDeletion()
                  && now.isBefore(
                      Instant.parse(pod.getMetadata().getDeletionTimestamp()).plus(INTERVAL))));
    }
  }

  private PodTime() {}

  /**
   * Returns counters of zero. Pods that predate an upgrade count from now, like the work that they
   * do.
   */
  static ClusterUsage begin(List<LivePod> pods, Instant now) {
    long first = pods.stream().mapToLong(LivePod::startSecond).min().orElseThrow();
    String since =
        Instant.ofEpochSecond(
                Math.clamp(first, now.minus(INTERVAL).getEpochSecond(), now.getEpochSecond()))
            .toString();
    return new ClusterUsage(since, since, 0L, 0L, 0L, 0.0, 0, 0L);
  }

  /** Returns whether the pods differ from those that the status describes. */
  static boolean hasChanged(ClusterUsage stored, List<LivePod> pods) {
    long from = Instant.parse(stored.time()).getEpochSecond();
    return !Objects.equals(stored.pods(), pods.size())
        || !Objects.equals(stored.milliCores(), milliCores(pods))
        || pods.stream().anyMatch(pod -> pod.startSecond() > from);
  }

  /**
   * Counts the time since the stored counters. A pod that has ended is counted to the middle of the
   * period in which it was not observed, or to the start of its replacement.
   *
   * @param lastSeen when the pods of {@code stored} were last observed; ignored if it is earlier
   *     than the counters
   * @param standby whether those pods were in standby
   */
  static ClusterUsage advance(
      ClusterUsage stored, List<LivePod> pods, boolean standby, Instant lastSeen, Instant now) {
    long from = Instant.parse(stored.time()).getEpochSecond();
    long to = Math.max(from, now.getEpochSecond());
    long seen = Math.clamp(lastSeen.getEpochSecond(), from, to);
    int known = Objects.requireNonNullElse(stored.pods(), 0);
    int survivors =
        (int) Math.min(known, pods.stream().filter(pod -> pod.startSecond() <= from).count());
    List<LivePod> started =
        pods.stream()
            .sorted(Comparator.comparingLong(LivePod::startSecond))
            .skip(survivors)
            .toList();
    long estimated = 0;
    for (int i = 0; i < known - survivors; i++) {
      estimated +=
          i < started.size()
              ? Math.clamp(started.get(i).startSecond(), seen, to) - seen
              : (to - seen) / 2;
    }
    long ofKnown = survivors * (to - from) + (known - survivors) * (seen - from) + estimated;
    long podSeconds = ofKnown;
    long coreMillis =
        ofKnown * Objects.requireNonNullElse(stored.milliCores(), 0L) / Math.max(1, known);
    for (LivePod pod : started) {
      long seconds = to - Math.clamp(pod.startSecond(), from, to);
      podSeconds += seconds;
      coreMillis += seconds * pod.milliCores();
    }
    return new ClusterUsage(
        stored.since(),
        Instant.ofEpochSecond(to).toString(),
        stored.podSeconds() + podSeconds,
        stored.standbyPodSeconds() + (standby ? ofKnown : 0),
        stored.estimatedPodSeconds() + estimated,
        (Math.round(stored.coreSeconds() * MILLIS) + coreMillis) / MILLIS,
        pods.size(),
        milliCores(pods));
  }

  private static long milliCores(List<LivePod> pods) {
    return pods.stream().mapToLong(LivePod::milliCores).sum();
  }
}
