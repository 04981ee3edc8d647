package dev.weir.crds.attachment;

import dev.weir.crds.WeirResource;
import dev.weir.crds.warehouse.Team;
import dev.weir.crds.warehouse.TeamKind;
import dev.weir.crds.warehouse.Warehouse;
import java.util.Optional;

/**
 * The decision whether a Warehouse accepts a resource that references it, and with which
 * privileges. The operator, its admission webhook and standalone mode all use {@link #of}.
 */
public sealed interface Attachment {
  /** The resource is applied by an administrator. */
  record AsAdministrator() implements Attachment {}

  /** The resource is validated, applied and run with a team's role. */
  record AsTeam(Team team) implements Attachment {}

  /**
   * The resource must neither change nor read the warehouse.
   *
   * @param message the cause and the next step, for a condition with reason {@code NotAllowed}
   */
  record Refused(String message) implements Attachment {}

  /** Decides how a resource attaches to the Warehouse that it references. */
  static Attachment of(WeirResource<?, ?> resource, Warehouse warehouse) {
    String namespace = resource.namespaceOrDefault();
    Optional<TeamKind> kind = TeamKind.find(resource.getKind());
    Optional<Team> team = warehouse.getSpec().findTeam(namespace);
    if (namespace.equals(warehouse.namespaceOrDefault()) && (team.isEmpty() || kind.isEmpty())) {
      return new AsAdministrator();
    }
    if (team.isPresent() && kind.filter(team.get().kinds()::contains).isPresent()) {
      return new AsTeam(team.get());
    }
    return new Refused(
        "spec.warehouseRef: %s does not allow a %s from namespace \"%s\"; ask its administrator to add the %s"
            .formatted(
                warehouse.label(),
                resource.getKind(),
                namespace,
                team.isEmpty() ? "namespace to spec.teams" : "kind to spec.teams[].kinds"));
  }
}
