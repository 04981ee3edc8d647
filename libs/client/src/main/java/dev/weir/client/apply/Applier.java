package dev.weir.client.apply;

import dev.weir.client.WeirApi;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.validation.ResourceValidator;
import dev.weir.crds.validation.UnimplementedField;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The reconciliation pipeline for one resource kind: validate, resolve references, apply, compute
 * the status. Failures are reported as conditions, not thrown.
 */
final class Applier<R extends WeirResource<?, T>, T extends WeirStatus> {
  private static final String VALID = "the specification is valid";

  private final ContentKind<R, T> kind;

  Applier(ContentKind<R, T> kind) {
    this.kind = kind;
  }

  Applied apply(WeirApi api, R resource, ResourceLookup lookup, Instant now) {
    return attempt(resource, lookup, now, wanted -> kind.apply(api, wanted));
  }

  /** Predicts the result of {@link #apply} as far as possible without writing. */
  Applied check(WeirApi api, R resource, ResourceLookup lookup, Instant now) {
    return attempt(resource, lookup, now, wanted -> kind.check(api, wanted));
  }

  /** Runs the pipeline with {@code act} as its apply step. */
  Applied attempt(R resource, ResourceLookup lookup, Instant now, Function<R, Outcome<T>> act) {
    Conditions conditions = conditions(resource, now);
    Applied refused = refusal(resource, conditions);
    if (refused != null) {
      return refused;
    }
    for (Reference reference : kind.references(resource)) {
      Optional<? extends WeirResource<?, ?>> named =
          lookup.find(reference.kind(), resource.namespaceOrDefault(), reference.name());
      String what =
          reference.path() + ": " + reference.kind().text() + " \"" + reference.name() + "\"";
      if (named.isEmpty()) {
        return waiting(resource, conditions, Reason.REFERENCE_NOT_FOUND, what + " does not exist");
      }
      if (lags(named.get())) {
        return waiting(
            resource, conditions, Reason.REFERENCE_NOT_READY, what + " is being updated");
      }
    }
    conditions.holds(ConditionType.RESOLVED_REFS, Reason.RESOLVED, "all references are resolved");
    return act(act, resource, conditions);
  }

  private Conditions conditions(R resource, Instant now) {
    T before = resource.getStatus();
    return new Conditions(
        before == null ? List.of() : before.conditions(),
        resource.getMetadata().getGeneration(),
        now);
  }

  /** Like {@link #apply}, for a resource whose warehouse is not reachable yet. */
  Applied postpone(R resource, Reason reason, String message, Instant now) {
    Conditions conditions = conditions(resource, now);
    Applied refused = refusal(resource, conditions);
    return refused == null ? waiting(resource, conditions, reason, message) : refused;
  }

  private @Nullable Applied refusal(R resource, Conditions conditions) {
    List<Problem> problems = ResourceValidator.validate(resource);
    if (problems.isEmpty()) {
      return UnimplementedField.blocking(resource)
          .map(message -> unimplemented(resource, conditions, message))
          .orElse(null);
    }
    String text = Problems.text(problems);
    conditions
        .fails(ConditionType.ACCEPTED, Reason.INVALID_SPEC, text)
        .fails(ConditionType.READY, Reason.INVALID_SPEC, text);
    return new Applied(
        kind.status(
            resource,
            resource.getStatus(),
            conditions.toList(),
            resource.getMetadata().getGeneration(),
            text),
        false);
  }

  private Applied unimplemented(R resource, Conditions conditions, String message) {
    conditions
        .holds(ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(resource))
        .fails(ConditionType.READY, Reason.NOT_YET_SUPPORTED, message);
    Long generation = resource.getMetadata().getGeneration();
    return new Applied(
        kind.status(resource, resource.getStatus(), conditions.toList(), generation, message),
        false);
  }

  private Applied act(Function<R, Outcome<T>> act, R resource, Conditions conditions) {
    T before = resource.getStatus();
    Long generation = resource.getMetadata().getGeneration();
    try {
      Outcome<T> outcome = act.apply(resource);
      Boolean ready = outcome.ready();
      if (Failures.refuses(outcome.reason())) {
        conditions.fails(ConditionType.ACCEPTED, outcome.reason(), outcome.message());
      } else {
        conditions.holds(
            ConditionType.ACCEPTED, Reason.VALID, UnimplementedField.acceptedMessage(resource));
      }
      if (ready == null) {
        conditions.unknown(ConditionType.READY, outcome.reason(), outcome.message());
      } else if (ready) {
        conditions.holds(ConditionType.READY, outcome.reason(), outcome.message());
      } else {
        conditions.fails(ConditionType.READY, outcome.reason(), outcome.message());
      }
      LastRun run = outcome.lastRun();
      if (run != null) {
        run.addTo(conditions, outcome.message());
      }
      String error = run == null ? null : run.error();
      T status = kind.status(resource, outcome.facts(), conditions.toList(), generation, error);
      return new Applied(status, false);
    } catch (WeirException e) {
      Reason reason = Failures.reason(e.code());
      String message = Failures.message(e);
      judge(conditions, reason, message);
      conditions.fails(ConditionType.READY, reason, message);
      return new Applied(
          kind.status(resource, before, conditions.toList(), generation, message),
          Failures.mayPass(e.code()));
    }
  }

  /** Sets the Accepted and ResolvedRefs conditions that a failure implies. */
  private static void judge(Conditions conditions, Reason reason, String message) {
    if (Failures.refuses(reason)) {
      conditions.fails(ConditionType.ACCEPTED, reason, message);
    } else if (reason == Reason.TABLE_NOT_FOUND) {
      conditions
          .holds(ConditionType.ACCEPTED, Reason.VALID, VALID)
          .fails(ConditionType.RESOLVED_REFS, reason, message);
    } else {
      conditions.holdsUnlessKnown(ConditionType.ACCEPTED, Reason.VALID, VALID);
    }
  }

  private Applied waiting(R resource, Conditions conditions, Reason reason, String message) {
    conditions
        .holdsUnlessKnown(ConditionType.ACCEPTED, Reason.VALID, VALID)
        .fails(ConditionType.RESOLVED_REFS, reason, message)
        .fails(ConditionType.READY, reason, message);
    Long generation = resource.getMetadata().getGeneration();
    return new Applied(
        kind.status(resource, resource.getStatus(), conditions.toList(), generation, message),
        true);
  }

  /** Returns whether a referenced resource's status still describes an older generation. */
  private static boolean lags(WeirResource<?, ?> named) {
    Long generation = named.getMetadata().getGeneration();
    @Nullable Long observed =
        named.getStatus() == null ? null : named.getStatus().observedGeneration();
    return generation != null && observed != null && observed < generation;
  }

  String delete(WeirApi api, R resource) {
    return kind.delete(api, resource);
  }
}
