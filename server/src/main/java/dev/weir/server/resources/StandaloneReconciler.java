package dev.weir.server.resources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.apply.ContentAppliers;
import dev.weir.apply.DriftDetector;
import dev.weir.apply.InitialTableLoader;
import dev.weir.apply.PodTimeApi;
import dev.weir.apply.TokenSecrets;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reconciles resources in standalone mode. Resources such as tables and dashboards are applied by
 * the same code as in the operator, and {@link InitialTableLoader} loads a table's files. A
 * Warehouse or ComputeCluster configures this process instead of creating pods.
 */
public final class StandaloneReconciler implements ResourceReconciler {
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private final RestClient api;
  private final StoreLookup lookup;
  private final Map<ManagedKind, DriftDetector> drift = new EnumMap<>(ManagedKind.class);
  private final ContentAppliers appliers;
  private final InitialTableLoader filler;
  private final ProcessResources process;
  private final BackupScheduler backups;
  private final StandaloneStreams streams;
  private final TeamChanges teams;

  /**
   * @param api a client of this process's REST API, with the administrator's token
   * @param store resolves references between resources
   * @param filler loads a table's files
   * @param process handles Warehouses and ComputeClusters
   * @param backups handles Backups
   */
  public StandaloneReconciler(
      RestClient api,
      ResourceStore store,
      InitialTableLoader filler,
      ProcessResources process,
      BackupScheduler backups,
      TokenSecrets secrets) {
    this.api = api;
    this.lookup = new StoreLookup(store, secrets);
    this.appliers = new ContentAppliers(api, lookup);
    this.filler = filler;
    this.process = process;
    this.backups = backups;
    this.teams = new TeamChanges(store);
    this.streams = new StandaloneStreams(appliers);
  }

  @Override
  public void start(Consumer<ResourceKey> enqueue) {
    backups.start(enqueue);
    streams.start(enqueue);
    teams.start(enqueue);
  }

  @Override
  public void stop() {
    backups.close();
  }

  @Override
  public Result reconcile(StoredResource resource, Consumer<JsonNode> interim) {
    WeirResource<?, ?> typed = typed(resource);
    if (typed instanceof Backup backup) {
      return new Result(JSON.valueToTree(backups.reconcile(resource.key(), backup)), false);
    }
    if (typed instanceof Stream stream) {
      return new Result(JSON.valueToTree(streams.apply(resource.key(), stream).status()), false);
    }
    if (ProcessResources.covers(typed)) {
      WeirStatus status = process.apply(typed, Instant.now());
      if (typed instanceof Warehouse warehouse) {
        teams.update(resource.key(), warehouse.getSpec().teams());
      }
      boolean probing = status instanceof WarehouseStatus own && own.storeCapabilities().isEmpty();
      return new Result(JSON.valueToTree(status), probing);
    }
    ApplyResult applied = appliers.apply(typed, Instant.now());
    if (typed instanceof Table table && applied.hasReason(Reason.LOADING)) {
      applied =
          filler.loadPending(
              table,
              applied,
              resource.source(),
              appliers,
              s -> interim.accept(JSON.valueToTree(s)));
    }
    return new Result(JSON.valueToTree(applied.status()), applied.retry());
  }

  @Override
  public List<String> listWarnings(WeirResource<?, ?> resource) {
    return appliers.listWarnings(resource, /* admission= */ false);
  }

  @Override
  public Optional<JsonNode> refresh(StoredResource resource) {
    if (resource.key().kind().equals(Kind.COMPUTE_CLUSTER.text())
        && typed(resource) instanceof ComputeCluster cluster) {
      return PodTimeApi.find(api, resource.key().name())
          .map(usage -> JSON.valueToTree(cluster.getStatus().withUsage(usage)));
    }
    return resource.key().kind().equals(Kind.WAREHOUSE.text())
            && typed(resource) instanceof Warehouse warehouse
            && process.isStale(warehouse)
        ? Optional.of(JSON.valueToTree(process.apply(warehouse, Instant.now())))
        : Optional.empty();
  }

  @Override
  public List<ResourceKey> listDrifted(ManagedKind kind) {
    if (kind == ManagedKind.USER) {
      // No revision covers a Secret or a due rotation.
      return lookup.store().list().stream()
          .map(StoredResource::key)
          .filter(key -> key.kind().equals(kind.resourceKind()))
          .toList();
    }
    if (!lookup.hasAny(kind.resourceKind())) {
      return List.of();
    }
    return drift
        .computeIfAbsent(kind, DriftDetector::new)
        .poll(api, () -> lookup.list(kind.resourceKind()))
        .stream()
        .map(
            found ->
                new ResourceKey(
                    found.getKind(), found.namespaceOrDefault(), found.getMetadata().getName()))
        .toList();
  }

  @Override
  public String delete(StoredResource resource) {
    WeirResource<?, ?> typed = typed(resource);
    if (typed instanceof Backup) {
      return backups.delete(resource.key());
    }
    if (!ProcessResources.covers(typed)) {
      return appliers.delete(typed);
    }
    process.delete(typed);
    teams.update(resource.key(), List.of());
    return resource.key() + " deleted; the standalone server keeps running";
  }

  static WeirResource<?, ?> typed(StoredResource resource) {
    Kind kind = Kind.find(resource.key().kind()).orElseThrow();
    try {
      return JSON.treeToValue(resource.document(), kind.type());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the stored " + resource.key() + " cannot be read", e);
    }
  }
}
