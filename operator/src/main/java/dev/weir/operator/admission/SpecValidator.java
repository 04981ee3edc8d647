package dev.weir.operator.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.crds.WeirResource;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.RemovedOptionRules;
import dev.weir.crds.validation.ResourceValidator;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.warehouse.Team;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.operator.backup.BackupProblems;
import dev.weir.operator.compute.ComputeProblems;
import dev.weir.operator.content.ContentPipeline;
import dev.weir.operator.pod.PodProblems;
import dev.weir.operator.warehouse.WarehouseProblems;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Validates a resource before it is stored, using the same classes as the reconcilers. Writes
 * nothing. Thread-safe.
 */
public final class SpecValidator {
  private final ContentPipeline content;
  private final KubernetesClient client;
  private final Set<String> watched;
  private final InstantSource clock;

  /**
   * @param client resolves references between resources
   * @param watched the namespaces that this operator reconciles; empty for all
   */
  public SpecValidator(
      ContentPipeline content, KubernetesClient client, Set<String> watched, InstantSource clock) {
    this.content = content;
    this.client = client;
    this.watched = Set.copyOf(watched);
    this.clock = clock;
  }

  /**
   * Validates a request, calling the Warehouse for checks that need its data. Client exceptions
   * propagate.
   */
  Verdict check(AdmissionRequest request) {
    if (request.kind() == null) {
      return Verdict.ALLOWED;
    }
    Optional<? extends WeirResource<?, ?>> read =
        ResourceWriter.fromTree(request.kind().type(), request.object());
    if (read.isEmpty() || read.get().getMetadata().getName() == null) {
      return Verdict.unchecked("the resource cannot be parsed");
    }
    WeirResource<?, ?> resource = read.get();
    if (!isWatched(resource.namespaceOrDefault())) {
      return Verdict.ALLOWED; // another operator manages this namespace
    }
    Optional<? extends WeirResource<?, ?>> old =
        Optional.ofNullable(request.old())
            .flatMap(stored -> ResourceWriter.fromTree(request.kind().type(), stored));
    Optional<String> added =
        old.flatMap(stored -> PodProblems.findAddedLabels(resource, stored))
            .or(() -> findAddedOption(resource, old));
    if (added.isPresent()) {
      return Verdict.refused(added.get());
    }
    return check(resource)
        .withWarnings(UnimplementedField.warnings(resource))
        .withWarnings(
            ResourceValidator.listRoundedThresholds(request.kind(), (ObjectNode) request.object()));
  }

  /** Describes a removed load option, unless the stored resource already has it. */
  private static Optional<String> findAddedOption(
      WeirResource<?, ?> resource, Optional<? extends WeirResource<?, ?>> old) {
    List<Problem> stored = old.map(RemovedOptionRules::check).orElse(List.of());
    return RemovedOptionRules.check(resource).stream()
        .filter(problem -> !stored.contains(problem))
        .map(Problem::text)
        .findFirst();
  }

  private Verdict check(WeirResource<?, ?> resource) {
    return switch (resource) {
      case Warehouse warehouse ->
          WarehouseProblems.find(warehouse, client)
              .map(Verdict::refused)
              .orElseGet(
                  () ->
                      new Verdict(
                          Verdict.Outcome.ALLOWED,
                          WarehouseProblems.warning(warehouse, client).orElse(""),
                          listUnwatchedTeams(warehouse)));
      case ComputeCluster cluster ->
          ComputeProblems.find(cluster, client)
              .map(Verdict::refused)
              .orElseGet(
                  () ->
                      new Verdict(
                          Verdict.Outcome.ALLOWED,
                          String.join("; ", ComputeProblems.warnings(cluster.getSpec()))));
      case Backup backup ->
          BackupProblems.find(backup, client).map(Verdict::refused).orElse(Verdict.ALLOWED);
      default -> content(resource);
    };
  }

  private boolean isWatched(String namespace) {
    return watched.isEmpty() || watched.contains(namespace);
  }

  private List<String> listUnwatchedTeams(Warehouse warehouse) {
    return warehouse.getSpec().teams().stream()
        .map(Team::namespace)
        .filter(namespace -> !isWatched(namespace))
        .map(
            namespace ->
                "spec.teams: the operator does not watch namespace \""
                    + namespace
                    + "\" and ignores its resources; add it to the Helm value watchedNamespaces")
        .toList();
  }

  private Verdict content(WeirResource<?, ?> resource) {
    Optional<Warehouse> warehouse =
        Optional.of(WarehouseKey.of(resource))
            .filter(key -> isWatched(key.namespace()))
            .map(
                key ->
                    client
                        .resources(Warehouse.class)
                        .inNamespace(key.namespace())
                        .withName(key.name())
                        .get());
    resource.setMetadata(ContentPipeline.userMetadata(resource.getMetadata()));
    ApplyResult applied = content.check(resource, warehouse, clock.instant());
    // Detects a resource that is blocked by an unimplemented field. The admission warnings already
    // report such fields.
    if (applied.hasReason(Reason.NOT_YET_SUPPORTED)
        && UnimplementedField.blocking(resource).isPresent()) {
      return Verdict.ALLOWED;
    }
    Verdict verdict = Verdict.of(applied);
    return applied.isReady()
        ? verdict.withWarnings(content.listWarnings(resource, warehouse.orElseThrow()))
        : verdict;
  }
}
