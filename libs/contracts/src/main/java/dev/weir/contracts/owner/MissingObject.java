package dev.weir.contracts.owner;

import org.jspecify.annotations.Nullable;

/**
 * The location of a managed object that no longer has its name.
 *
 * @param renamedTo the present name of a renamed table
 * @param retained whether it is among the dropped tables or in the trash
 * @param newest whether it is retained, and no namesake was deleted after it
 */
public record MissingObject(@Nullable String renamedTo, boolean retained, boolean newest) {
  /** An object that was deleted permanently, or that this warehouse never had. */
  public static final MissingObject UNKNOWN = new MissingObject(null, false, false);
}
