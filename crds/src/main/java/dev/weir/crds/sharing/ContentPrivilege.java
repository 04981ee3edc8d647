package dev.weir.crds.sharing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A privilege on a dashboard or notebook. */
public enum ContentPrivilege {
  /** Allows viewing. */
  @JsonProperty("Select")
  SELECT,
  /** Allows viewing and editing, but not changing the grants. */
  @JsonProperty("Update")
  UPDATE
}
