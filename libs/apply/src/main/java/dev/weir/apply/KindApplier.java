package dev.weir.apply;

import dev.weir.apply.status.ApplyOutcome;
import dev.weir.client.RestClient;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The kind-specific steps of the {@link Applier} pipeline. Implementations are stateless. */
interface KindApplier<R extends WeirResource<?, T>, T extends WeirStatus> {

  /** Returns the resources that {@code resource} references. Has no side effects. */
  List<Reference> references(R resource);

  /**
   * Checks that a team may claim the resource's object, so that it cannot block a name that is not
   * its own. A slug needs no check, because it contains the team's namespace.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED
   */
  default void authorize(RestClient team, R resource) {}

  /**
   * Applies a resource that owns its object. Writes nothing if the warehouse already matches it.
   *
   * @throws dev.weir.contracts.error.WeirException if the resource cannot be applied
   */
  ApplyOutcome<T> apply(RestClient api, R resource, Claim claim);

  /**
   * Predicts the outcome of {@link #apply} without writing, and throws the failures that it can
   * foresee. The default implementation checks nothing.
   */
  default ApplyOutcome<T> check(RestClient api, R resource) {
    return ApplyOutcome.asSpecified(null, "no problems were found");
  }

  /**
   * Builds the resource's status from the kind-specific fields ({@code facts}) and the fields
   * common to all kinds. {@code facts} is null before the first successful apply. Has no side
   * effects.
   */
  T status(
      R resource,
      @Nullable T facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError);

  /**
   * Performs the cleanup for the last owner of an object and returns a description of the outcome
   * for the user. Fails like {@link #apply}.
   */
  String delete(RestClient api, R resource, Claim claim);

  /** Returns the name of the object that the status describes, if the spec can change that name. */
  default Optional<String> findAppliedName(R resource) {
    return Optional.empty();
  }

  /** Deletes the object that {@link #findAppliedName} returned, and describes the outcome. */
  default String deleteNamed(RestClient api, String name) {
    throw new UnsupportedOperationException();
  }
}
