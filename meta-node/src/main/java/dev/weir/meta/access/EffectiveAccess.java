package dev.weir.meta.access;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import java.util.List;
import java.util.Map;

/**
 * The permissions that several principals have in common. Immutable.
 *
 * @param subjects the principal of a request, followed by any other users who must also be
 *     permitted to make the request
 */
public record EffectiveAccess(List<Subject> subjects) {
  /** Returns the intersection of the subjects' policies on a relation. */
  public Policy policy(List<String> object) {
    Policy policy = subjects.getFirst().policy(object);
    for (Subject limit : subjects.subList(1, subjects.size())) {
      policy = PolicyCombiner.intersect(policy, limit.policy(object));
    }
    return policy;
  }

  /**
   * Returns the permissions as they will be after relations are renamed or dropped.
   *
   * @param moves the new qualified names by old name; an empty name for a dropped relation
   */
  public EffectiveAccess after(Map<List<String>, List<String>> moves) {
    return moves.isEmpty()
        ? this
        : new EffectiveAccess(subjects.stream().map(subject -> subject.after(moves)).toList());
  }

  /** Returns whether all subjects have the privilege. */
  public boolean hasPrivilege(Privilege privilege, List<String> object) {
    return subjects.stream().allMatch(subject -> subject.hasPrivilege(privilege, object));
  }

  /** Returns whether the namespace is visible to all subjects. */
  public boolean canSeeNamespace(List<String> namespace) {
    return subjects.stream().allMatch(subject -> subject.canSeeNamespace(namespace));
  }

  /** Returns whether any subject has a row filter or mask on any object. */
  public boolean hasRestrictions() {
    return subjects.stream()
        .anyMatch(subject -> subject.grants().stream().anyMatch(ResolvedGrant::isRestricted));
  }
}
