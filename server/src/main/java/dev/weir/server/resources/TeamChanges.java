package dev.weir.server.resources;

import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.Team;
import dev.weir.crds.warehouse.TeamKind;
import dev.weir.crds.warehouse.Warehouse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requests the reconciliation of the namespaces whose entries in a Warehouse's teams have changed.
 * Thread-safe.
 */
final class TeamChanges {
  private final ResourceStore store;
  private final Map<ResourceKey, List<Team>> known = new HashMap<>();
  private Consumer<ResourceKey> enqueue = key -> {};

  TeamChanges(ResourceStore store) {
    this.store = store;
  }

  synchronized void start(Consumer<ResourceKey> requests) {
    enqueue = requests;
    for (StoredResource stored : store.list()) {
      if (stored.key().kind().equals(Kind.WAREHOUSE.text())
          && StandaloneReconciler.typed(stored) instanceof Warehouse warehouse) {
        known.put(stored.key(), warehouse.getSpec().teams());
      }
    }
  }

  /** Records the teams that are in effect, which are none for a deleted Warehouse. */
  synchronized void update(ResourceKey warehouse, List<Team> teams) {
    List<Team> before = known.getOrDefault(warehouse, List.of());
    known.compute(warehouse, (key, old) -> teams.isEmpty() ? null : teams);
    Set<String> changed =
        Stream.concat(before.stream(), teams.stream())
            .filter(team -> before.contains(team) != teams.contains(team))
            .map(Team::namespace)
            .collect(Collectors.toSet());
    store.list().stream()
        .map(StoredResource::key)
        .filter(key -> changed.contains(key.namespace()) && TeamKind.find(key.kind()).isPresent())
        .forEach(enqueue);
  }
}
