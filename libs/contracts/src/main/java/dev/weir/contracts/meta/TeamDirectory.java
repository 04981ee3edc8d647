package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads teams, with their current permissions, from the meta service. Thread-safe. */
public final class TeamDirectory {
  private final MetaServiceCalls meta;

  public TeamDirectory(MetaServiceCalls meta) {
    this.meta = meta;
  }

  /** Returns the Warehouse's entry for a namespace. */
  public Optional<TeamDefinition> find(String namespace) {
    return list().stream().filter(team -> team.getNamespace().equals(namespace)).findFirst();
  }

  /**
   * Returns the team as which a reconciler acts.
   *
   * @throws WeirException PERMISSION_DENIED if the team is suspended, or if the caller is not the
   *     built-in administrator
   */
  public Caller assume(Caller caller, String namespace) {
    if (!caller.admin() || !caller.id().equals(Ids.BUILT_IN_ADMIN)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only the built-in administrator can act as a team.",
          "Send your own token without a prefix.");
    }
    return load(caller.tenant(), namespace);
  }

  /**
   * Checks that objects of a kind may run as a principal. Passes for a user.
   *
   * @param kind a kind of resource, in any case
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireActive(String tenant, String principalId, String kind) {
    String namespace = Teams.findNamespace(principalId).orElse(null);
    if (namespace == null) {
      return;
    }
    Caller unused = load(tenant, namespace);
    if (find(namespace).stream()
        .flatMap(team -> team.getKindsList().stream())
        .noneMatch(kind::equalsIgnoreCase)) {
      throw denied(
          "The team '%s' is not allowed to have a %s.".formatted(namespace, kind),
          "add the kind to the Warehouse's spec.teams[].kinds");
    }
  }

  /**
   * Returns a revision for each namespace, which changes with its entry, its role and the grants of
   * clusters.
   */
  public Map<String, String> listRevisions(String tenant) {
    WarehouseSettings settings = loadSettings();
    List<TeamDefinition> teams = settings.getTeamsList();
    if (teams.isEmpty()) {
      return Map.of();
    }
    ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(tenant).build();
    Map<String, Long> versions = new HashMap<>();
    meta.call(stub -> stub.listRoles(request))
        .getRolesList()
        .forEach(role -> versions.put(role.getName(), role.getVersion()));
    Map<String, String> revisions = new HashMap<>();
    for (TeamDefinition team : teams) {
      revisions.putIfAbsent(
          team.getNamespace(),
          team.getRole()
              + team.getKindsList()
              + versions.get(team.getRole())
              + settings.getClustersList().stream()
                  .filter(ClusterDefinition::hasGrants)
                  .map(
                      cluster ->
                          cluster.getName()
                              + ":"
                              + cluster.getGrants().getRolesOrDefault(team.getRole(), ""))
                  .toList()
                  .hashCode());
    }
    return revisions;
  }

  private Caller load(String tenant, String namespace) {
    String name = Teams.principal(namespace);
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder().setTenant(tenant).setName(name).build();
    Principal found =
        meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList().stream()
            .filter(principal -> principal.getName().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.UNAVAILABLE,
                        "The meta nodes run a release that does not support teams.",
                        "Try again when the upgrade of the Warehouse is complete."));
    if (!Teams.isTeam(found.getId())) {
      throw denied("A user has the team's name '" + name + "'.", "drop that user");
    }
    if (found.getDisabled()) {
      throw suspended(namespace);
    }
    return Caller.of(found);
  }

  private WeirException suspended(String namespace) {
    String prefix = "The team '" + namespace + "' is suspended, because ";
    return find(namespace)
        .map(
            team ->
                denied(
                    prefix + "its role '" + team.getRole() + "' does not exist.",
                    "create the role"))
        .orElseGet(
            () ->
                denied(
                    prefix + "the Warehouse does not list it.", "add the namespace to spec.teams"));
  }

  /** Lists the Warehouse's entries. */
  public List<TeamDefinition> list() {
    return loadSettings().getTeamsList();
  }

  private WarehouseSettings loadSettings() {
    return meta.call(
        stub -> stub.getWarehouseSettings(GetWarehouseSettingsRequest.getDefaultInstance()));
  }

  private static WeirException denied(String message, String action) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED, message, "Ask an administrator to " + action + ".");
  }
}
