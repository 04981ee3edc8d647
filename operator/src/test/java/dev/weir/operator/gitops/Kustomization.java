package dev.weir.operator.gitops;

import dev.weir.crds.condition.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The status of a Flux Kustomization.
 *
 * @param name the object's name
 * @param lastAppliedRevision the last revision that became healthy; empty if there is none
 * @param lastAttemptedRevision the last revision that was attempted; empty if there is none
 * @param ready the Ready condition
 */
public record Kustomization(
    String name,
    String lastAppliedRevision,
    String lastAttemptedRevision,
    Optional<Condition> ready) {

  static Kustomization of(GenericKubernetesResource object) {
    Condition[] conditions =
        Serialization.unmarshal(
            Serialization.asJson(
                Optional.<Object>ofNullable(object.get("status", "conditions")).orElse(List.of())),
            Condition[].class);
    return new Kustomization(
        object.getMetadata().getName(),
        revision(object, "lastAppliedRevision"),
        revision(object, "lastAttemptedRevision"),
        Arrays.stream(conditions)
            .filter(condition -> condition.type().equals("Ready"))
            .findFirst());
  }

  private static String revision(GenericKubernetesResource object, String field) {
    return Optional.<String>ofNullable(object.get("status", field)).orElse("");
  }

  /** Returns whether all objects of a revision are applied and healthy. */
  public boolean isReadyAt(String revision) {
    return lastAppliedRevision.equals(revision) && hasStatus(Condition.TRUE);
  }

  /** Returns whether the last attempt to apply a revision failed. */
  public boolean hasFailedAt(String revision) {
    return lastAttemptedRevision.equals(revision) && hasStatus(Condition.FALSE);
  }

  private boolean hasStatus(String status) {
    return ready.filter(condition -> condition.status().equals(status)).isPresent();
  }

  /** Returns the reason of the Ready condition, or an empty string if there is none yet. */
  public String reason() {
    return ready.map(Condition::reason).orElse("");
  }

  /** Returns the message of the Ready condition. */
  public String message() {
    return ready.map(Condition::message).orElse("");
  }
}
