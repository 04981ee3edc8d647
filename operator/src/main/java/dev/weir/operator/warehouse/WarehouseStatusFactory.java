package dev.weir.operator.warehouse;

import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.warehouse.CacheSettings;
import dev.weir.crds.warehouse.MetaRecoveryStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseComponentStatus;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.security.RotationStatus;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.PauseAnnotation;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.membership.MembershipPlan;
import dev.weir.operator.warehouse.desired.FlightObjects;
import dev.weir.operator.warehouse.desired.IngressObjects;
import dev.weir.operator.warehouse.desired.PostgresEndpoint;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the status of a Warehouse from the observed state. Performs no I/O. */
final class WarehouseStatusFactory {
  private final Warehouse warehouse;
  private final @Nullable WarehouseStatus before;
  private final Conditions conditions;
  private @Nullable MetaRecoveryStatus recovery;
  private @Nullable RotationStatus rotation;
  private List<StoreCapabilityStatus> storeCapabilities;

  WarehouseStatusFactory(Warehouse warehouse, Instant now) {
    this.warehouse = warehouse;
    this.before = warehouse.getStatus();
    this.recovery = before == null ? null : before.metaRecovery();
    this.rotation = before == null ? null : before.rotation();
    this.storeCapabilities = before == null ? List.of() : before.storeCapabilities();
    this.conditions =
        new Conditions(
            before == null ? List.of() : before.conditions(),
            warehouse.getMetadata().getGeneration(),
            now);
  }

  /** Sets the progress of the meta group's recovery, which otherwise stays as stored. */
  void report(@Nullable MetaRecoveryStatus progress) {
    recovery = progress;
  }

  /** Sets the progress of the rotation, which otherwise stays as stored. */
  void report(@Nullable RotationStatus progress) {
    rotation = progress;
  }

  /** Sets the results of probing the object store, which otherwise stay as stored. */
  void report(List<StoreCapabilityStatus> probed) {
    storeCapabilities = probed;
  }

  /** Returns the status for an invalid spec. Running pods are unaffected. */
  WarehouseStatus rejected(String text) {
    conditions.setFalse(ConditionType.ACCEPTED, Reason.INVALID_SPEC, text);
    return stopped(Reason.INVALID_SPEC, text);
  }

  /** Returns the status for missing referenced Secrets. Running pods are unaffected. */
  WarehouseStatus unresolved(List<String> missing) {
    return unresolved(Reason.SECRET_NOT_FOUND, missing);
  }

  /**
   * Returns the status while the referenced issuer has not issued the certificates. Running pods
   * are unaffected.
   */
  WarehouseStatus unissued(List<String> pending) {
    return unresolved(Reason.REFERENCE_NOT_READY, pending);
  }

  private WarehouseStatus unresolved(Reason reason, List<String> missing) {
    accept();
    String text = String.join("\n", missing);
    conditions.setFalse(ConditionType.RESOLVED_REFS, reason, text);
    return stopped(reason, text);
  }

  /** Returns the status of a paused Warehouse, whose pods keep running. */
  WarehouseStatus paused() {
    PauseAnnotation.setConditions(
        warehouse, before == null ? List.of() : before.conditions(), conditions);
    return withPreviousState(null);
  }

  /** Returns the status after a failure to write the objects. */
  WarehouseStatus failed(String message) {
    return stopped(Reason.APPLY_FAILED, message);
  }

  private WarehouseStatus stopped(Reason reason, String text) {
    conditions
        .setFalse(ConditionType.RECONCILING, reason, "no changes are in progress")
        .setFalse(ConditionType.READY, reason, text);
    return withPreviousState(text);
  }

  /** Returns the previous status with updated conditions and error. */
  private WarehouseStatus withPreviousState(@Nullable String error) {
    return status(
        before == null ? List.of() : before.parts(),
        before == null ? null : before.version(),
        error,
        before != null && Boolean.TRUE.equals(before.metaFounded()));
  }

  /**
   * Returns the status after all objects were applied, based on the rollout progress.
   *
   * @param held describes each component that waits for its turn in an upgrade
   */
  WarehouseStatus applied(
      WarehouseModel model,
      ObservedObjects objects,
      MembershipPlan membership,
      List<String> held,
      WarehouseDiagnosis diagnosis) {
    accept(PodWarnings.of(warehouse, model.config(), objects));
    resolveReferences(diagnosis);
    Map<String, Rollout> rollouts = new LinkedHashMap<>();
    WarehouseWorkloads.of(warehouse, objects)
        .forEach((component, workload) -> rollouts.put(component, Rollout.ofWorkload(workload)));
    List<String> incomplete =
        rollouts.entrySet().stream()
            .filter(component -> !component.getValue().complete())
            .map(
                component ->
                    "%s %d of %d ready"
                        .formatted(
                            component.getKey(),
                            component.getValue().ready(),
                            component.getValue().desired()))
            .collect(Collectors.toList());
    if (!membership.settled()) {
      incomplete.add(membership.message());
    }
    incomplete.addAll(held);
    boolean rolling =
        !held.isEmpty() || rollouts.values().stream().anyMatch(component -> !component.updated());
    boolean degraded =
        rollouts.values().stream()
            .anyMatch(
                component -> component.ready() > 0 && component.ready() < component.desired());
    String text = String.join(", ", incomplete);
    List<Finding> causes = diagnosis.causes();
    List<Finding> warnings = withStoreProblems(diagnosis.warnings());
    if (incomplete.isEmpty()) {
      ready(warnings);
    } else {
      Reason progress = rolling ? Reason.ROLLING_UPDATE : Reason.PROGRESSING;
      conditions.setTrue(ConditionType.RECONCILING, progress, text);
      if (causes.isEmpty()) {
        conditions.setFalse(
            ConditionType.READY, degraded && !rolling ? Reason.REPLICAS_MISSING : progress, text);
      } else {
        conditions.setFalse(
            ConditionType.READY, causes.getFirst().reason(), Finding.messages(causes));
      }
    }
    degraded(degraded ? text : null, warnings);
    List<WarehouseComponentStatus> components =
        rollouts.entrySet().stream()
            .map(
                component ->
                    new WarehouseComponentStatus(
                        component.getKey(),
                        component.getValue().desired(),
                        component.getValue().ready(),
                        null))
            .toList();
    String version =
        incomplete.isEmpty() ? model.version() : before == null ? null : before.version();
    String error = causes.isEmpty() ? null : Finding.messages(causes);
    return status(components, version, error, membership.founded());
  }

  private List<Finding> withStoreProblems(List<Finding> warnings) {
    return Stream.concat(
            warnings.stream(),
            StoreCapabilityStatus.problems(storeCapabilities).stream()
                .map(problem -> new Finding(Reason.STORE_LIMITED, "spec.storage: " + problem)))
        .toList();
  }

  private void resolveReferences(WarehouseDiagnosis diagnosis) {
    List<Finding> missing =
        Stream.concat(diagnosis.causes().stream(), diagnosis.warnings().stream())
            .filter(
                finding ->
                    finding.reason() == Reason.SECRET_NOT_FOUND
                        || finding.reason() == Reason.REFERENCE_NOT_READY)
            .toList();
    if (missing.isEmpty()) {
      conditions.setTrue(
          ConditionType.RESOLVED_REFS, Reason.RESOLVED, "all referenced Secrets exist");
    } else {
      conditions.setFalse(
          ConditionType.RESOLVED_REFS, missing.getFirst().reason(), Finding.messages(missing));
    }
  }

  /** A warning blocks no deployment, but its reason appears in {@code kubectl get}. */
  private void ready(List<Finding> warnings) {
    String available = "available at " + IngressObjects.publicUrl(warehouse);
    conditions.setFalse(
        ConditionType.RECONCILING, Reason.AS_SPECIFIED, "no changes are in progress");
    if (warnings.isEmpty() && warehouse.getSpec().cacheBackend() == CacheSettings.Backend.NONE) {
      conditions.setTrue(
          ConditionType.READY,
          Reason.CACHE_DISABLED,
          available + "\nspec.cache.backend is None: dashboards are slower and have no thumbnails");
    } else if (warnings.isEmpty()) {
      conditions.setTrue(ConditionType.READY, Reason.AS_SPECIFIED, available);
    } else {
      conditions.setTrue(
          ConditionType.READY,
          warnings.getFirst().reason(),
          available + "\n" + Finding.messages(warnings));
    }
  }

  private void degraded(@Nullable String replicasMissing, List<Finding> warnings) {
    if (replicasMissing != null) {
      conditions.setTrue(ConditionType.DEGRADED, Reason.REPLICAS_MISSING, replicasMissing);
    } else if (!warnings.isEmpty()) {
      conditions.setTrue(
          ConditionType.DEGRADED, warnings.getFirst().reason(), Finding.messages(warnings));
    } else {
      conditions.setFalse(
          ConditionType.DEGRADED,
          Reason.AS_SPECIFIED,
          "no component is running below its desired pod count");
    }
  }

  /**
   * Returns the status of a Warehouse that has {@code spec.hibernate}. It lists no components, so
   * that nothing takes the Warehouse for serving.
   *
   * @param stopping the components whose pods must stop next; empty if no pod is left
   */
  WarehouseStatus hibernating(List<String> stopping) {
    accept();
    Hibernation.setConditions(
        conditions,
        stopping.isEmpty()
            ? null
            : "waiting for these pods to stop: " + String.join(", ", stopping));
    return status(
        List.of(),
        before == null ? null : before.version(),
        null,
        before != null && Boolean.TRUE.equals(before.metaFounded()));
  }

  private void accept() {
    accept(List.of());
  }

  private void accept(List<String> warnings) {
    conditions.setTrue(
        ConditionType.ACCEPTED,
        Reason.VALID,
        UnimplementedField.acceptedMessage(warehouse, warnings));
  }

  private WarehouseStatus status(
      List<WarehouseComponentStatus> components,
      @Nullable String version,
      @Nullable String error,
      boolean founded) {
    return new WarehouseStatus(
        conditions.toList(),
        warehouse.getMetadata().getGeneration(),
        version,
        IngressObjects.publicUrl(warehouse),
        FlightObjects.url(warehouse),
        PostgresEndpoint.url(warehouse),
        IngressObjects.catalogUrl(warehouse),
        components,
        null,
        null,
        error,
        founded ? true : null,
        recovery,
        rotation,
        FlightObjects.tlsUrl(warehouse),
        DisabledComponents.of(warehouse),
        before == null ? null : before.restore(),
        storeCapabilities);
  }
}
