package dev.weir.crds.warehouse.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The progress of the most recent {@link Rotation}. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RotationStatus(
    @JsonPropertyDescription("ID of the request.") String id,
    @JsonPropertyDescription("`Completed` once the previous credentials are no longer valid.")
        Phase phase,
    @JsonPropertyDescription("The rotated credentials, or the step that the rotation waits for.")
        String message) {

  /** The state of a rotation. */
  public enum Phase {
    @JsonProperty("Rotating")
    ROTATING,
    @JsonProperty("Completed")
    COMPLETED
  }
}
