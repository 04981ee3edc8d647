package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Reason;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the resources of one kind and warehouse whose objects, owners or activity have changed, or
 * the definitions that their queries depend on. A poll is one request, whatever the number of
 * resources, and writes nothing. Not thread-safe.
 */
public final class DriftDetector {
  /** The time between polls. Two of them fit into the 30 seconds in which drift is reverted. */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  private final ManagedKind kind;
  private JsonNode revisions = RestClient.object();
  private Set<String> repeated = Set.of();

  public DriftDetector(ManagedKind kind) {
    this.kind = kind;
  }

  /**
   * Returns the resources to reconcile. An object that is seen for the first time counts as
   * changed, because it may have been edited since it was applied.
   *
   * @param resources called only if something has changed
   * @throws dev.weir.contracts.error.WeirException if the warehouse does not respond
   */
  public <R extends WeirResource<?, ?>> List<R> poll(RestClient api, Supplier<List<R>> resources) {
    JsonNode now = api.get(Claim.OWNERS + "/" + kind + "/revisions");
    Set<String> changed = new HashSet<>();
    now.fieldNames().forEachRemaining(changed::add);
    revisions.fieldNames().forEachRemaining(changed::add);
    changed.removeIf(object -> now.path(object).equals(revisions.path(object)));
    Set<String> due = new HashSet<>(changed);
    due.addAll(repeated);
    // Another web server may still answer the first reconciliation from its cache.
    repeated = kind.isWebContent() ? changed : Set.of();
    revisions = now;
    return due.isEmpty()
        ? List.of()
        : resources.get().stream()
            .filter(resource -> due.contains(Ownership.fold(Claimants.objectOf(resource))))
            // Every commit to the table would otherwise fetch the rejected file again.
            .filter(resource -> !ApplyResult.hasReason(resource, Reason.LOAD_FAILED))
            .toList();
  }
}
