package dev.weir.contracts.query;

/**
 * The rollup that served a query's aggregate, or the reason why none did.
 *
 * @param used whether the query read a rollup
 * @param detail a phrase that identifies the rollup or gives the reason. Users share rollups, so it
 *     may name tables, columns and functions, but never literals, policies or row counts
 */
public record RollupUse(boolean used, String detail) {
  /** Reports that the described rollup was read. */
  public static RollupUse of(String description) {
    return new RollupUse(true, description);
  }

  /** Reports that the query ran unchanged. The reason is displayed after "because". */
  public static RollupUse none(String reason) {
    return new RollupUse(false, reason);
  }
}
