package dev.weir.meta.access;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the principal of a team from the warehouse's settings and the team's role. */
public final class TeamSubjects {
  private TeamSubjects() {}

  /** Returns whether a name is the principal of a team that the Warehouse lists. */
  public static boolean isListed(StateView view, String name) {
    return name.startsWith(Teams.PREFIX)
        && findRole(view, name.substring(Teams.PREFIX.length())).isPresent();
  }

  /**
   * Returns a disabled principal without grants if the team is not listed or its role is missing.
   */
  static Subject load(StateView view, String tenant, String principal) {
    String namespace = principal.substring(Teams.PREFIX.length());
    Principal.Builder team =
        Principal.newBuilder()
            .setTenant(tenant)
            .setName(principal)
            .setId(Teams.id(namespace))
            .setDisplayName("Team " + namespace);
    String name = findRole(view, namespace).orElse(null);
    Versioned<byte[]> stored = name == null ? null : view.find(StateKeys.role(tenant, name));
    if (name == null || stored == null) {
      return new Subject(team.setDisabled(true).build(), List.of());
    }
    RoleRecord role = RecordParser.parse(stored.value(), RoleRecord.parser());
    team.addRoles(name).putRoleRevisions(Ids.of(name, role.getGeneration()), role.getRevision());
    return new Subject(team.build(), Subject.ofRole(name, role).grants());
  }

  private static Optional<String> findRole(StateView view, String namespace) {
    return Stream.ofNullable(view.find(StateKeys.warehouseSettings()))
        .map(stored -> RecordParser.parse(stored.value(), WarehouseSettings.parser()))
        .flatMap(settings -> settings.getTeamsList().stream())
        .filter(team -> team.getNamespace().equals(namespace))
        .map(TeamDefinition::getRole)
        .findFirst();
  }
}
