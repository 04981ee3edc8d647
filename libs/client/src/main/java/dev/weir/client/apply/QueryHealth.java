package dev.weir.client.apply;

import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Whether the queries of a stored dashboard still match their tables. A broken dashboard stays
 * {@code Ready}, because its spec is applied and its other charts work.
 */
record QueryHealth(@Nullable String error) implements Health {
  @Override
  public void addTo(Conditions conditions, String readyMessage) {
    if (error == null) {
      conditions.setFalse(ConditionType.DEGRADED, Reason.AS_SPECIFIED, "all queries are valid");
    } else {
      conditions
          .setTrue(ConditionType.READY, Reason.QUERY_INVALID, readyMessage + "; " + error)
          .setTrue(ConditionType.DEGRADED, Reason.QUERY_INVALID, error);
    }
  }
}
