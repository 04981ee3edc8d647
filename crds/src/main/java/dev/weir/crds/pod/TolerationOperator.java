package dev.weir.crds.pod;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Specifies how a toleration matches the value of a taint. */
public enum TolerationOperator {
  @JsonProperty("Equal")
  EQUAL,
  @JsonProperty("Exists")
  EXISTS
}
