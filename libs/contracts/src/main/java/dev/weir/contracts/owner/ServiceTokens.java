package dev.weir.contracts.owner;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The valid tokens of a service user, without their secrets.
 *
 * @param current the token that the reconciler presented; null if it is not a valid token of the
 *     user
 * @param others the remaining tokens, newest first
 */
public record ServiceTokens(@Nullable Entry current, List<Entry> others) {
  /** The metadata of one token. */
  public record Entry(String id, String label, long createdEpochMillis) {}

  public ServiceTokens {
    others = others == null ? List.of() : List.copyOf(others);
  }
}
