package dev.weir.contracts.bill;

import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.Origin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the one team that pays for work, so that the totals of teams add up to the bill. */
public final class PayingTeam {
  private static final Set<Origin.Kind> CONTENT =
      Set.of(Origin.Kind.DASHBOARD, Origin.Kind.NOTEBOOK, Origin.Kind.REPORT);

  private PayingTeam() {}

  /**
   * Returns the team that ran the work, or else the team whose content caused it, or else the first
   * team by name whose role the caller holds, or else {@link BillLine#NO_TEAM}.
   */
  public static String of(MeteredWork work, WarehouseSettings settings) {
    Origin origin = work.origin();
    String content = CONTENT.contains(origin.kind()) && origin.name() != null ? origin.name() : "";
    return Teams.findNamespace(work.caller().id())
        .or(() -> first(settings, team -> content.startsWith(team.getNamespace() + "/")))
        .or(() -> first(settings, team -> work.caller().roles().contains(team.getRole())))
        .orElse(BillLine.NO_TEAM);
  }

  /**
   * Returns the team whose role has the most specific CREATE grant that covers a table. Empty if
   * several teams share that grant. A grant on everything identifies no team.
   */
  public static Optional<String> findByGrant(
      String table, WarehouseSettings settings, List<Role> roles) {
    for (String object = table;
        !object.isEmpty();
        object = object.substring(0, Math.max(0, object.lastIndexOf('.')))) {
      List<String> creators = listCreators(object, roles);
      List<String> teams =
          settings.getTeamsList().stream()
              .filter(team -> creators.contains(team.getRole()))
              .map(TeamDefinition::getNamespace)
              .toList();
      if (!teams.isEmpty()) {
        return teams.size() == 1 ? Optional.of(teams.getFirst()) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static List<String> listCreators(String object, List<Role> roles) {
    Predicate<Grant> creates =
        grant ->
            grant.getPrivilegesList().contains(Privilege.CREATE)
                && grant.getObject().replace("\"", "").equalsIgnoreCase(object);
    return roles.stream()
        .filter(role -> role.getGrantsList().stream().anyMatch(creates))
        .map(Role::getName)
        .toList();
  }

  private static Optional<String> first(
      WarehouseSettings settings, Predicate<TeamDefinition> matches) {
    return settings.getTeamsList().stream()
        .filter(matches)
        .map(TeamDefinition::getNamespace)
        .min(Comparator.naturalOrder());
  }
}
