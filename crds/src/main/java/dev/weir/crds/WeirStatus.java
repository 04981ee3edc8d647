package dev.weir.crds;

import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status fields shared by all resource kinds. */
public interface WeirStatus {

  /** Returns one condition per type, in a fixed order. */
  List<Condition> conditions();

  /** Returns the generation that this status describes; null before the first reconciliation. */
  @Nullable Long observedGeneration();
}
