package dev.weir.apply;

import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.ApplyResult;
import dev.weir.apply.status.FailureClassifier;
import dev.weir.apply.status.Health;
import dev.weir.apply.status.StatusFailures;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.validation.ResourceValidator;
import dev.weir.crds.validation.UnimplementedField;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The reconciliation pipeline for one resource kind: validate, resolve references, claim, apply,
 * compute the status. Failures are reported as conditions, not thrown.
 */
final class Applier<R extends WeirResource<?, T>, T extends WeirStatus> {
  private static final String VALID = "the specification is valid";

  /** The time for a Table of the same commit to add a column that a query uses. */
  private static final Duration STALL_DELAY = Duration.ofSeconds(10);

  private final KindApplier<R, T> kind;

  Applier(KindApplier<R, T> kind) {
    this.kind = kind;
  }

  ApplyResult apply(RestClient api, R resource, ResourceLookup lookup, Instant now) {
    ApplyResult result =
        attemptAs(api, resource, lookup, now, actor -> claimAndApply(actor, resource, lookup));
    boolean handedOver =
        result.isReady() || handOver(Actor.of(api, resource, lookup), resource, lookup);
    return handedOver ? result : new ApplyResult(result.status(), true);
  }

  /**
   * Stops the object of a refused, invalid or waiting resource from running as the administrator,
   * once the Warehouse's namespace has a role. Returns false if that must be retried.
   */
  private boolean handOver(Actor actor, R resource, ResourceLookup lookup) {
    try {
      if (actor.isTeam() && !Actor.isAttached(resource)) {
        new Claim(actor, resource, lookup).handOver();
      }
      return true;
    } catch (WeirException unavailable) {
      return false;
    }
  }

  /** Runs the pipeline as the principal that the Warehouse assigns to the resource. */
  private ApplyResult attemptAs(
      RestClient admin,
      R resource,
      ResourceLookup lookup,
      Instant now,
      Function<Actor, ApplyOutcome<T>> applyStep) {
    Actor actor = Actor.of(admin, resource, lookup);
    if (actor.refusal() != null && hasWarehouse(resource, lookup)) {
      return postpone(resource, Reason.NOT_ALLOWED, actor.refusal(), now);
    }
    ApplyResult result = attempt(resource, lookup, now, desired -> applyStep.apply(actor));
    // The role may still be created, or receive the privilege.
    return actor.isTeam() && result.hasReason(Reason.PERMISSION_DENIED)
        ? new ApplyResult(result.status(), true)
        : result;
  }

  private boolean hasWarehouse(R resource, ResourceLookup lookup) {
    WarehouseKey key = WarehouseKey.of(resource);
    return lookup.find(Kind.WAREHOUSE, key.namespace(), key.name()).isPresent();
  }

  private void authorize(Actor actor, R resource) {
    if (actor.isTeam()) {
      kind.authorize(actor.api(), resource);
    }
  }

  private ApplyOutcome<T> claimAndApply(Actor actor, R resource, ResourceLookup lookup) {
    Claim claim = new Claim(actor, resource, lookup);
    claim.handOver();
    authorize(actor, resource);
    Optional<String> other = claim.findOtherOwner();
    if (other.isPresent()) {
      return alreadyOwned(resource, other.get());
    }
    claim.acquire();
    ApplyOutcome<T> outcome = kind.apply(actor.api(), resource, claim);
    releaseFormerName(actor, resource, lookup);
    return outcome;
  }

  private ApplyOutcome<T> alreadyOwned(R resource, String ownership) {
    return new ApplyOutcome<>(
        resource.getStatus(),
        false,
        Reason.ALREADY_OWNED,
        ownership + "; this resource changes nothing, and adopts it when that resource is deleted");
  }

  private void releaseFormerName(Actor actor, R resource, ResourceLookup lookup) {
    String former = kind.findAppliedName(resource).orElse(null);
    if (former != null && !former.equalsIgnoreCase(Claimants.objectOf(resource))) {
      String unused =
          new Claim(actor, resource, lookup, former)
              .release(() -> kind.deleteNamed(actor.api(), former));
    }
  }

  private ApplyOutcome<T> checkClaimAndSpec(Actor actor, R resource, ResourceLookup lookup) {
    authorize(actor, resource);
    Claim claim = new Claim(actor, resource, lookup);
    Optional<String> other = claim.isContested() ? claim.findOtherOwner() : Optional.empty();
    return other.isPresent()
        ? alreadyOwned(resource, other.get())
        : kind.check(actor.api(), resource);
  }

  /** Predicts the result of {@link #apply} as far as possible without writing. */
  ApplyResult check(RestClient api, R resource, ResourceLookup lookup, Instant now) {
    return attemptAs(
        api, resource, lookup, now, actor -> checkClaimAndSpec(actor, resource, lookup));
  }

  /** Runs the pipeline with {@code applyStep} as its apply step. */
  ApplyResult attempt(
      R resource, ResourceLookup lookup, Instant now, Function<R, ApplyOutcome<T>> applyStep) {
    Conditions conditions = conditions(resource, now);
    ApplyResult rejected = validate(resource, conditions);
    if (rejected != null) {
      return rejected;
    }
    for (Reference reference : kind.references(resource)) {
      Optional<? extends WeirResource<?, ?>> referenced =
          lookup.find(reference.kind(), WarehouseKey.of(resource).namespace(), reference.name());
      String subject =
          reference.path() + ": " + reference.kind().text() + " \"" + reference.name() + "\"";
      if (referenced.isEmpty()) {
        return waiting(
            resource, conditions, Reason.REFERENCE_NOT_FOUND, subject + " does not exist");
      }
      if (isStatusStale(referenced.get())) {
        return waiting(
            resource, conditions, Reason.REFERENCE_NOT_READY, subject + " is being updated");
      }
    }
    conditions.setTrue(ConditionType.RESOLVED_REFS, Reason.RESOLVED, "all references are resolved");
    return runApplyStep(applyStep, resource, conditions);
  }

  private Conditions conditions(R resource, Instant now) {
    T before = resource.getStatus();
    return new Conditions(
        before == null ? List.of() : before.conditions(),
        resource.getMetadata().getGeneration(),
        now);
  }

  /**
   * Returns the status of a resource that cannot be applied yet because its warehouse is
   * unreachable.
   */
  ApplyResult postpone(R resource, Reason reason, String message, Instant now) {
    Conditions conditions = conditions(resource, now);
    ApplyResult rejected = validate(resource, conditions);
    return rejected == null ? waiting(resource, conditions, reason, message) : rejected;
  }

  private @Nullable ApplyResult validate(R resource, Conditions conditions) {
    List<Problem> problems = ResourceValidator.validate(resource);
    if (problems.isEmpty()) {
      return UnimplementedField.blocking(resource)
          .map(message -> unimplemented(resource, conditions, message))
          .orElse(null);
    }
    String text = Problems.text(problems);
    conditions
        .setFalse(ConditionType.ACCEPTED, Reason.INVALID_SPEC, text)
        .setFalse(ConditionType.READY, Reason.INVALID_SPEC, text);
    return new ApplyResult(
        kind.status(
            resource,
            resource.getStatus(),
            conditions.toList(),
            resource.getMetadata().getGeneration(),
            text),
        false);
  }

  private ApplyResult unimplemented(R resource, Conditions conditions, String message) {
    conditions
        .setTrue(ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(resource))
        .setFalse(ConditionType.READY, Reason.NOT_YET_SUPPORTED, message);
    Long generation = resource.getMetadata().getGeneration();
    return new ApplyResult(
        kind.status(resource, resource.getStatus(), conditions.toList(), generation, message),
        false);
  }

  private ApplyResult runApplyStep(
      Function<R, ApplyOutcome<T>> applyStep, R resource, Conditions conditions) {
    T before = resource.getStatus();
    Long generation = resource.getMetadata().getGeneration();
    try {
      ApplyOutcome<T> outcome = applyStep.apply(resource);
      Boolean ready = outcome.ready();
      if (FailureClassifier.rejectsSpec(outcome.reason())) {
        conditions.setFalse(ConditionType.ACCEPTED, outcome.reason(), outcome.message());
      } else {
        conditions.setTrue(
            ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(resource));
      }
      if (ready == null) {
        conditions.setUnknown(ConditionType.READY, outcome.reason(), outcome.message());
      } else if (ready) {
        conditions.setTrue(ConditionType.READY, outcome.reason(), outcome.message());
      } else {
        conditions.setFalse(ConditionType.READY, outcome.reason(), outcome.message());
      }
      Health health = outcome.health();
      if (health != null) {
        health.addTo(conditions, outcome.message());
      }
      String error = health == null ? null : health.error();
      T status = kind.status(resource, outcome.facts(), conditions.toList(), generation, error);
      return new ApplyResult(
          status,
          (health != null && health.stale())
              || outcome.reason() == Reason.ALREADY_OWNED
              || outcome.reason() == Reason.TABLE_MISSING);
    } catch (WeirException e) {
      Reason reason = FailureClassifier.reason(e.code());
      String message = FailureClassifier.message(StatusFailures.ofValidation(e, resource));
      recordFailure(conditions, reason, message);
      if (FailureClassifier.isRetryable(e.code())) {
        conditions.delayStall(STALL_DELAY);
      }
      conditions.setFalse(ConditionType.READY, reason, message);
      return new ApplyResult(
          kind.status(resource, before, conditions.toList(), generation, message),
          FailureClassifier.isRetryable(e.code()));
    }
  }

  /** Sets the Accepted and ResolvedRefs conditions that a failure implies. */
  private static void recordFailure(Conditions conditions, Reason reason, String message) {
    if (FailureClassifier.rejectsSpec(reason)) {
      conditions.setFalse(ConditionType.ACCEPTED, reason, message);
    } else if (reason == Reason.TABLE_NOT_FOUND) {
      conditions
          .setTrue(ConditionType.ACCEPTED, Reason.VALID, VALID)
          .setFalse(ConditionType.RESOLVED_REFS, reason, message);
    } else {
      conditions.setTrueUnlessKnown(ConditionType.ACCEPTED, Reason.VALID, VALID);
    }
  }

  private ApplyResult waiting(R resource, Conditions conditions, Reason reason, String message) {
    conditions
        .setTrueUnlessKnown(ConditionType.ACCEPTED, Reason.VALID, VALID)
        .setFalse(ConditionType.RESOLVED_REFS, reason, message)
        .setFalse(ConditionType.READY, reason, message);
    Long generation = resource.getMetadata().getGeneration();
    return new ApplyResult(
        kind.status(resource, resource.getStatus(), conditions.toList(), generation, message),
        true);
  }

  /** Returns whether a referenced resource's status still describes an older generation. */
  private static boolean isStatusStale(WeirResource<?, ?> referenced) {
    Long generation = referenced.getMetadata().getGeneration();
    @Nullable Long observed =
        referenced.getStatus() == null ? null : referenced.getStatus().observedGeneration();
    return generation != null && observed != null && observed < generation;
  }

  String delete(RestClient api, R resource, ResourceLookup lookup) {
    Actor actor = Actor.of(api, resource, lookup);
    releaseFormerName(actor, resource, lookup);
    Claim claim = new Claim(actor, resource, lookup);
    if (actor.refusal() != null || (claim.team() != null && !hasWarehouse(resource, lookup))) {
      return claim.abandon("its team is suspended");
    }
    try {
      claim.handOver();
      return claim.release(() -> kind.delete(actor.api(), resource, claim));
    } catch (WeirException e) {
      if (!actor.isTeam() || e.code() != ErrorCode.PERMISSION_DENIED) {
        throw e;
      }
      // A retry would block the deletion of the resource, and of its namespace.
      return claim.abandon(String.valueOf(e.getMessage()));
    }
  }
}
