package dev.weir.operator.pod;

import dev.weir.crds.pod.Toleration;
import dev.weir.crds.pod.TolerationOperator;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.util.ArrayList;
import java.util.List;

/** Builds Kubernetes tolerations. Has no side effects. */
public final class Tolerations {
  /**
   * The taints of a lost node. By default, Kubernetes lets a pod tolerate both for five minutes.
   */
  private static final List<String> LOST_NODE_TAINTS =
      List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");

  private static final long LOST_SECONDS = 5;

  private Tolerations() {}

  /** Returns the tolerations of a pod that is evicted from a lost node within seconds. */
  public static List<io.fabric8.kubernetes.api.model.Toleration> fastEviction() {
    return of(List.of(), true);
  }

  /**
   * @param fastEviction whether to evict the pod from a lost node within seconds, unless {@code
   *     given} has a toleration for that taint
   */
  static List<io.fabric8.kubernetes.api.model.Toleration> of(
      List<Toleration> given, boolean fastEviction) {
    List<io.fabric8.kubernetes.api.model.Toleration> all = new ArrayList<>(of(given));
    for (String lost : fastEviction ? LOST_NODE_TAINTS : List.<String>of()) {
      if (given.stream().noneMatch(toleration -> lost.equals(toleration.key()))) {
        all.add(
            new TolerationBuilder()
                .withKey(lost)
                .withOperator("Exists")
                .withEffect("NoExecute")
                .withTolerationSeconds(LOST_SECONDS)
                .build());
      }
    }
    return all;
  }

  private static List<io.fabric8.kubernetes.api.model.Toleration> of(List<Toleration> tolerations) {
    return tolerations.stream()
        .map(
            toleration ->
                new TolerationBuilder()
                    .withKey(toleration.key())
                    .withOperator(
                        toleration.operator() == TolerationOperator.EXISTS ? "Exists" : "Equal")
                    .withValue(toleration.value())
                    .withEffect(toleration.effect())
                    .build())
        .toList();
  }
}
