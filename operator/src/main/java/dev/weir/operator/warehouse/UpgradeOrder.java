package dev.weir.operator.warehouse;

import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the image upgrade of a Warehouse's components. Components are upgraded one at a time,
 * callees before callers, and only while all earlier components are fully rolled out. Components
 * that do not exist yet are created immediately. Has no side effects.
 */
final class UpgradeOrder {
  private UpgradeOrder() {}

  /** The upgrade state of an existing component. */
  private record ComponentState(String name, boolean imageChanged, boolean rolledOut) {}

  /**
   * Determines which components must wait with their upgrade.
   *
   * @param desired all desired objects of the Warehouse
   * @param observed the observed objects
   * @return a map from each waiting component to the component that it waits for
   */
  static Map<String, String> waiting(
      WarehouseNames names, List<HasMetadata> desired, ObservedObjects observed) {
    Map<String, String> waiting = new LinkedHashMap<>();
    String first = null;
    for (ComponentState component : components(names, desired, observed)) {
      if (component.imageChanged() && first != null) {
        waiting.put(component.name(), first);
      }
      if (first == null && (component.imageChanged() || !component.rolledOut())) {
        first = component.name();
      }
    }
    return waiting;
  }

  /** Returns whether an object is the workload of a waiting component. */
  static boolean waits(WarehouseNames names, Map<String, String> waiting, HasMetadata object) {
    return isWorkload(object)
        && waiting.keySet().stream()
            .anyMatch(component -> object.getMetadata().getName().equals(nameOf(names, component)));
  }

  private static List<ComponentState> components(
      WarehouseNames names, List<HasMetadata> desired, ObservedObjects observed) {
    return Stream.of(
            WarehouseNames.META, WarehouseNames.GATEWAY, WarehouseNames.WEB, WarehouseNames.WORKER)
        .flatMap(
            component -> component(component, nameOf(names, component), desired, observed).stream())
        .toList();
  }

  private static Optional<ComponentState> component(
      String component, String name, List<HasMetadata> desired, ObservedObjects observed) {
    Optional<HasMetadata> next =
        desired.stream()
            .filter(object -> isWorkload(object) && object.getMetadata().getName().equals(name))
            .findFirst();
    Optional<HasMetadata> live =
        observed
            .find(StatefulSet.class, name)
            .<HasMetadata>map(set -> set)
            .or(() -> observed.find(Deployment.class, name));
    return next.isEmpty() || live.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ComponentState(
                component,
                !imageOf(next.get()).equals(imageOf(live.get())),
                rollout(live.get()).complete()));
  }

  private static String nameOf(WarehouseNames names, String component) {
    return switch (component) {
      case WarehouseNames.META -> names.meta();
      case WarehouseNames.GATEWAY -> names.gateway();
      case WarehouseNames.WORKER -> names.worker();
      default -> names.web();
    };
  }

  private static boolean isWorkload(HasMetadata object) {
    return object instanceof StatefulSet || object instanceof Deployment;
  }

  private static Rollout rollout(HasMetadata workload) {
    return workload instanceof StatefulSet set
        ? Rollout.of(set)
        : Rollout.of((Deployment) workload);
  }

  private static String imageOf(HasMetadata workload) {
    PodTemplateSpec template =
        workload instanceof StatefulSet set
            ? set.getSpec().getTemplate()
            : ((Deployment) workload).getSpec().getTemplate();
    return template.getSpec().getContainers().getFirst().getImage();
  }
}
