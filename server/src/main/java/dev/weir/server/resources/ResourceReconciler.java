package dev.weir.server.resources;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.crds.WeirResource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reconciles stored resources. Called by one thread at a time. */
public interface ResourceReconciler {
  /** Called before the first reconcile, with the function that requests another one. */
  default void start(Consumer<ResourceKey> enqueue) {}

  /** Stops background work. */
  default void stop() {}

  /** Warns of the content that reconciling a changed resource would break. Writes nothing. */
  default List<String> listWarnings(WeirResource<?, ?> resource) {
    return List.of();
  }

  /**
   * Makes one reconciliation attempt.
   *
   * @param resource the desired state
   * @param interim receives intermediate statuses during slow operations
   * @return the resulting status, whose {@code Ready} condition refers to this generation
   */
  Result reconcile(StoredResource resource, Consumer<JsonNode> interim);

  /**
   * Returns the current status of a ready resource without modifying anything, or empty to keep the
   * stored status.
   */
  default Optional<JsonNode> refresh(StoredResource resource) {
    return Optional.empty();
  }

  /** Lists the resources whose objects or owners have changed since the last call. */
  default List<ResourceKey> listDrifted(ManagedKind kind) {
    return List.of();
  }

  /**
   * Deletes the objects that the resource created, subject to its deletion policy.
   *
   * @return a human-readable description of the outcome
   */
  String delete(StoredResource resource);

  /**
   * The result of a reconciliation attempt.
   *
   * @param status replaces the stored status
   * @param retry whether the failure may be transient and should be retried
   */
  record Result(JsonNode status, boolean retry) {}
}
