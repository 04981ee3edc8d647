package dev.weir.meta.service;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.config.MetaConfig.Bootstrap;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.ClusterGrants;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Binds the names in the grants of ComputeClusters to IDs. A name that is already stored retains
 * its ID, and an unknown name gets the ID of the next user or role of that name.
 */
record ClusterGrantBinder(StateView view) {
  private static final String TENANT = Bootstrap.standard(null).tenant();

  WarehouseSettings bind(WarehouseSettings wanted, WarehouseSettings stored) {
    Map<String, ClusterGrants> bound = new HashMap<>();
    stored.getClustersList().forEach(cluster -> bound.put(cluster.getName(), cluster.getGrants()));
    WarehouseSettings.Builder settings = wanted.toBuilder();
    for (ClusterDefinition.Builder cluster : settings.getClustersBuilderList()) {
      if (cluster.hasGrants()) {
        cluster.setGrants(
            bind(
                cluster.getGrants(),
                bound.getOrDefault(cluster.getName(), ClusterGrants.getDefaultInstance())));
      }
    }
    return settings.build();
  }

  private ClusterGrants bind(ClusterGrants wanted, ClusterGrants stored) {
    return ClusterGrants.newBuilder()
        .putAllUsers(
            bind(wanted.getUsersMap().keySet(), stored.getUsersMap(), this::userGeneration))
        .putAllRoles(
            bind(wanted.getRolesMap().keySet(), stored.getRolesMap(), this::roleGeneration))
        .build();
  }

  private static Map<String, String> bind(
      Set<String> names, Map<String, String> stored, ToIntFunction<String> generation) {
    Map<String, String> ids = new TreeMap<>();
    for (String name : names) {
      String id = stored.getOrDefault(name, "");
      // No user or role has such a name, and refusing it would block all other settings.
      boolean invalid = name.chars().anyMatch(Character::isISOControl);
      ids.put(name, id.isEmpty() && !invalid ? Ids.of(name, generation.applyAsInt(name)) : id);
    }
    return ids;
  }

  private int userGeneration(String name) {
    Versioned<byte[]> user = view.find(StateKeys.principal(TENANT, name));
    return user == null
        ? FormerNames.nextGeneration(view, StateKeys.formerUser(TENANT, name))
        : RecordParser.parse(user.value(), PrincipalRecord.parser()).getGeneration();
  }

  private int roleGeneration(String name) {
    Versioned<byte[]> role = view.find(StateKeys.role(TENANT, name));
    return role == null
        ? FormerNames.nextGeneration(view, StateKeys.formerRole(TENANT, name))
        : RecordParser.parse(role.value(), RoleRecord.parser()).getGeneration();
  }
}
