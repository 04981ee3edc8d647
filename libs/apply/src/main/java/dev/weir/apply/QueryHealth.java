package dev.weir.apply;

import dev.weir.apply.status.Health;
import dev.weir.apply.status.LastRun;
import dev.weir.apply.status.StatusFailures;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the queries of an applied resource still match their tables. A resource with an invalid
 * query stays {@code Ready}, because its spec is applied and its other queries work.
 *
 * @param stale whether the warehouse could not check the queries, so that {@code error} is the
 *     previous result
 * @param run the last run, which has not failed; null for a kind without runs
 */
record QueryHealth(@Nullable String error, boolean stale, @Nullable LastRun run) implements Health {
  /**
   * Loads the state of a resource's queries. The warehouse runs none of them.
   *
   * @param run returned instead if it has failed; null for a kind without runs
   */
  static Health load(RestClient api, WeirResource<?, ?> resource, @Nullable LastRun run) {
    if (run != null && run.error() != null) {
      return run;
    }
    try {
      String error =
          api.find(Claim.path(resource, "problems"))
              .map(response -> response.path("message").textValue())
              .map(message -> new WeirException(ErrorCode.INVALID_RESOURCE, message))
              .map(failure -> StatusFailures.ofValidation(failure, resource).getMessage())
              .orElse(null);
      return new QueryHealth(error, false, run);
    } catch (WeirException unavailable) {
      return new QueryHealth(findPreviousError(resource), true, run);
    }
  }

  private static @Nullable String findPreviousError(WeirResource<?, ?> resource) {
    return Stream.ofNullable(resource.getStatus())
        .flatMap(status -> status.conditions().stream())
        .filter(condition -> condition.type().equals(ConditionType.DEGRADED.text()))
        .filter(condition -> condition.reason().equals(Reason.QUERY_INVALID.text()))
        .filter(
            condition ->
                Objects.equals(
                    condition.observedGeneration(), resource.getMetadata().getGeneration()))
        .map(Condition::message)
        .findFirst()
        .orElse(null);
  }

  @Override
  public void addTo(Conditions conditions, String readyMessage) {
    if (error != null) {
      conditions
          .setTrue(ConditionType.READY, Reason.QUERY_INVALID, readyMessage + "; " + error)
          .setTrue(ConditionType.DEGRADED, Reason.QUERY_INVALID, error);
    } else if (run != null) {
      run.addTo(conditions, readyMessage);
    } else {
      conditions.setFalse(
          ConditionType.DEGRADED, Reason.AS_SPECIFIED, "no query is known to be invalid");
    }
  }
}
