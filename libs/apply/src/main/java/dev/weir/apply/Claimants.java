package dev.weir.apply;

import dev.weir.apply.table.TablePlan;
import dev.weir.contracts.owner.Ownership;
import dev.weir.crds.Slugs;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.table.Table;
import dev.weir.crds.user.ServiceUser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides which of the resources that declare one object owns it. Pure functions. */
public final class Claimants {
  private Claimants() {}

  /** Returns the name of the object that a content resource declares. */
  static String objectOf(WeirResource<?, ?> resource) {
    return switch (resource) {
      case Table table -> TablePlan.appliedName(table);
      case ServiceUser user -> user.userNameOrDefault();
      case WarehouseRole role -> RoleKind.name(role);
      case Connection connection -> ConnectionKind.name(connection);
      case Stream stream -> stream.getMetadata().getName();
      default -> Slugs.of(resource);
    };
  }

  /** Returns whether another resource that is not being deleted declares the same object. */
  public static boolean hasRival(
      WeirResource<?, ?> resource, List<? extends WeirResource<?, ?>> peers) {
    return findSuccessor(resource, of(objectOf(resource), peers)).isPresent();
  }

  /** Returns the resources that declare an object. */
  static List<WeirResource<?, ?>> of(String object, List<? extends WeirResource<?, ?>> peers) {
    List<WeirResource<?, ?>> claimants = new ArrayList<>(peers);
    claimants.removeIf(peer -> !Ownership.fold(objectOf(peer)).equals(Ownership.fold(object)));
    return claimants;
  }

  /**
   * Returns the owner: the recorded resource, else its namesake, because a backup can be restored
   * into another namespace, else the senior claimant.
   */
  static Optional<String> elect(String recorded, List<WeirResource<?, ?>> claimants) {
    return claimants.stream()
        .min(
            Comparator.comparing((WeirResource<?, ?> each) -> !nameOf(each).equals(recorded))
                .thenComparing(each -> !recorded.endsWith("/" + each.getMetadata().getName()))
                .thenComparing(seniority()))
        .map(Claimants::nameOf);
  }

  /** Returns the claimant that adopts the object when {@code owner} is deleted. */
  static Optional<String> findSuccessor(
      WeirResource<?, ?> owner, List<WeirResource<?, ?>> claimants) {
    return claimants.stream()
        .filter(each -> !each.isMarkedForDeletion() && !nameOf(each).equals(nameOf(owner)))
        .min(seniority())
        .map(Claimants::nameOf);
  }

  /** Orders by age, with rejected specs last. */
  private static Comparator<WeirResource<?, ?>> seniority() {
    return Comparator.<WeirResource<?, ?>, Boolean>comparing(Claimants::isRejected)
        .thenComparing(
            each -> each.getMetadata().getCreationTimestamp(),
            Comparator.nullsLast(Comparator.<String>naturalOrder()))
        .thenComparing(Claimants::nameOf);
  }

  private static boolean isRejected(WeirResource<?, ?> resource) {
    WeirStatus status = resource.getStatus();
    return status != null
        && !status.conditions().isEmpty()
        && !Conditions.isTrue(status.conditions(), ConditionType.ACCEPTED);
  }

  /** Returns the name under which a resource is recorded as an owner. */
  static String nameOf(WeirResource<?, ?> resource) {
    return resource.namespaceOrDefault() + "/" + resource.getMetadata().getName();
  }
}
