package dev.weir.crds.sharing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The users who may view a dashboard or notebook without a grant. */
public enum Visibility {
  /** Only the owner and administrators. For other users, the object does not exist. */
  @JsonProperty("Private")
  PRIVATE,
  /** All users. */
  @JsonProperty("Everyone")
  EVERYONE;

  /** The description of the field in the CRDs. */
  public static final String DESCRIPTION =
      "`Private` hides it from all users except its owner, administrators and the users and roles"
          + " in `grants`. `Everyone` lets all users view it. If omitted, all users may view it"
          + " unless it has `grants`.";
}
