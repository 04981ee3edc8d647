package dev.weir.crds;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Specifies what happens to the data of a resource when the resource is deleted. */
public enum DeletionPolicy {
  /** The data is retained. */
  @JsonProperty("Retain")
  RETAIN,
  /** The data is deleted with the resource. */
  @JsonProperty("Delete")
  DELETE
}
