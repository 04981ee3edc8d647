package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The deployment profile, which determines a warehouse's durability requirements. */
public enum Profile {
  /** Allows single replicas and embedded components. */
  @JsonProperty("Development")
  DEVELOPMENT,
  /**
   * Requires every stateful component to be replicated or external, and rejects embedded
   * components.
   */
  @JsonProperty("Production")
  PRODUCTION
}
