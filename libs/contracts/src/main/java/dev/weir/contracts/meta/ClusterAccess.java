package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.ClusterGrants;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides which ComputeClusters a caller may use. For a cluster with grants, the caller's current
 * roles are read from the meta service, so a revocation also reaches open sessions. Thread-safe.
 */
public final class ClusterAccess {
  private final Supplier<WarehouseSettings> settings;
  private final BiFunction<String, String, Optional<Caller>> users;

  /**
   * Creates the authorizer.
   *
   * @param users finds an enabled principal by tenant and ID
   */
  public ClusterAccess(
      Supplier<WarehouseSettings> settings, BiFunction<String, String, Optional<Caller>> users) {
    this.settings = settings;
    this.users = users;
  }

  /** Lists the clusters that the caller and all users who limit the caller may use. */
  public List<ClusterDefinition> listUsable(Caller caller) {
    return settings.get().getClustersList().stream().filter(new Subjects(caller)::mayUse).toList();
  }

  /**
   * Returns the cluster that replaces a default cluster which the caller may not use: the first
   * usable cluster of the same engine, and therefore dialect, preferring those with grants.
   */
  public Optional<String> findSubstitute(Caller caller) {
    if (isUnlimited(caller)) {
      return Optional.empty();
    }
    WarehouseSettings stored = settings.get();
    Subjects subjects = new Subjects(caller);
    return find(stored, stored.getDefaultCluster())
        .filter(standard -> !subjects.mayUse(standard))
        .flatMap(
            standard ->
                stored.getClustersList().stream()
                    .filter(
                        other -> other.hasTrino() == standard.hasTrino() && subjects.mayUse(other))
                    .min(
                        Comparator.comparing((ClusterDefinition other) -> !other.hasGrants())
                            .thenComparing(ClusterDefinition::getName)))
        .map(ClusterDefinition::getName);
  }

  /**
   * Checks that the caller may use a cluster.
   *
   * @param name a name without a ComputeCluster is checked as the default cluster, for which a
   *     gateway accepts an alias
   * @throws WeirException PERMISSION_DENIED
   */
  public void require(Caller caller, String name) {
    if (isUnlimited(caller)) {
      return;
    }
    WarehouseSettings stored = settings.get();
    ClusterDefinition cluster =
        find(stored, name).or(() -> find(stored, stored.getDefaultCluster())).orElse(null);
    if (cluster == null) {
      return;
    }
    Optional<String> denied = new Subjects(caller).findDenied(cluster);
    if (denied.isPresent()) {
      throw denial(caller, denied.get(), cluster);
    }
  }

  /**
   * Checks that the caller may assign a cluster to work that later runs as another principal.
   *
   * @throws WeirException PERMISSION_DENIED, also for an unknown cluster while any cluster has
   *     grants, because it may be created with grants
   */
  public void requireAssignable(Caller caller, String name) {
    if (isUnlimited(caller)) {
      return;
    }
    WarehouseSettings stored = settings.get();
    if (find(stored, name).isEmpty()
        && stored.getClustersList().stream().anyMatch(ClusterDefinition::hasGrants)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "cluster " + name + " does not exist, so only an administrator may assign it",
          "Specify a name from SHOW CLUSTERS.");
    }
    require(caller, name);
  }

  private WeirException denial(Caller caller, String deniedId, ClusterDefinition cluster) {
    List<String> usable = listUsable(caller).stream().map(ClusterDefinition::getName).toList();
    boolean own = deniedId.equals(caller.id());
    ClusterGrants grants = cluster.getGrants();
    boolean recreated =
        own
            && (!grants.getUsersOrDefault(caller.principal(), deniedId).equals(deniedId)
                || caller.roleRevisions().keySet().stream()
                    .anyMatch(id -> !grants.getRolesOrDefault(Ids.name(id), id).equals(id)));
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        (own ? Ids.name(deniedId) : caller.describeAuthor(deniedId))
            + (own ? "" : ", an author of this query,")
            + " may not use cluster "
            + cluster.getName(),
        (recreated
                ? "Its grant is for a deleted user or role of the same name. Ask an administrator to remove the grant and add it again."
                : "Ask an administrator for an entry in the ComputeCluster's spec.grants.")
            + (usable.isEmpty() ? "" : " Usable clusters: " + String.join(", ", usable) + "."));
  }

  private static boolean isUnlimited(Caller caller) {
    return caller.admin() && caller.limitedBy().isEmpty();
  }

  private static Optional<ClusterDefinition> find(WarehouseSettings stored, String name) {
    return stored.getClustersList().stream().filter(each -> each.getName().equals(name)).findAny();
  }

  /** The principals that need a grant for one request. Each is loaded at most once. */
  private final class Subjects {
    private final Caller caller;
    private final Map<String, Optional<Caller>> loaded = new HashMap<>();

    Subjects(Caller caller) {
      this.caller = caller;
    }

    boolean mayUse(ClusterDefinition cluster) {
      return findDenied(cluster).isEmpty();
    }

    Optional<String> findDenied(ClusterDefinition cluster) {
      if (!cluster.hasGrants()) {
        return Optional.empty();
      }
      return Stream.concat(
              caller.admin() ? Stream.empty() : Stream.of(caller.id()), caller.limitedBy().stream())
          .filter(id -> !isGranted(id, cluster.getGrants()))
          .findFirst();
    }

    private boolean isGranted(String id, ClusterGrants grants) {
      return loaded
          .computeIfAbsent(id, key -> users.apply(caller.tenant(), key))
          .filter(
              user ->
                  user.admin()
                      || (!user.hasGuestName() && grants.getUsersMap().containsValue(id))
                      || grants.getRolesMap().values().stream().anyMatch(user::hasRole))
          .isPresent();
    }
  }
}
