package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles of the reader and the editor. Even seeds declare them by name, as an applier does, and
 * odd seeds save them as the role editor does.
 */
final class Policies {
  private final World world;

  /** The masked columns by table name. */
  private final Map<String, List<String>> masks = new TreeMap<>();

  Policies(World world) {
    this.world = world;
  }

  List<String> masks(String table) {
    return masks.getOrDefault(table, List.of());
  }

  /** Masks the columns that now hold secrets. A changed policy opens a closed table. */
  void update() {
    masks.keySet().retainAll(world.tables.keySet());
    for (Table table : world.tables.values()) {
      List<String> secrets = table.state.secretNames();
      table.state.policyFits |= !secrets.equals(masks.put(table.name, secrets));
      // The policy on a former name still limits the table, and need not fit it.
      table.state.policyFits &= table.formerNames.stream().noneMatch(world.tables::containsKey);
    }
    store();
  }

  /**
   * Withdraws a grant on a name before another table takes it, unless the masks fit that table.
   * Otherwise the administrator would publish the table's secrets.
   */
  void prepareName(String name, Table table) {
    if (masks.containsKey(name) && !masks(name).containsAll(table.state.secretNames())) {
      update();
    }
  }

  /** Creates a role without a policy, whose guests only the authors of the content limit. */
  void createAuditor() {
    List<?> grants =
        Stream.of(world.name, world.sandbox)
            .map(namespace -> Map.of("object", namespace, "privileges", List.of("SELECT")))
            .toList();
    world
        .admin
        .put("roles/" + world.principal("auditor"), Map.of("members", List.of(), "grants", grants))
        .require();
  }

  void delete() {
    Stream.of("reader", "editor", "visitor", "auditor")
        .forEach(role -> world.admin.delete("roles/" + world.principal(role)));
  }

  private void store() {
    storeRole("reader", List.of("SELECT"), List.of("SELECT"));
    storeRole(
        "editor",
        List.of("SELECT", "ALTER"),
        List.of("SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "ALTER", "DROP"));
  }

  private void storeRole(String user, List<String> onTables, List<String> onSandbox) {
    List<Object> grants = new ArrayList<>();
    masks.forEach(
        (table, columns) ->
            grants.add(
                Map.of(
                    "object",
                    world.name + "." + table,
                    "privileges",
                    onTables,
                    "rowFilter",
                    "region = 'eu'",
                    "columnMasks",
                    columns.stream()
                        .collect(Collectors.toMap(column -> column, column -> "'***'")))));
    grants.add(Map.of("object", world.sandbox, "privileges", onSandbox));
    String path = "roles/" + world.principal(user);
    Map<String, ?> role = Map.of("members", List.of(world.principal(user)), "grants", grants);
    if (world.seed % 2 == 0) {
      world.admin.put(path, role).require();
    } else {
      world
          .admin
          .put(path, role, "If-Match", world.admin.get(path).body().path("version").asText("0"))
          .require();
    }
  }
}
