package dev.weir.engine.analyzer.resolve;

import java.util.List;

/**
 * Identifies a relation within one statement. References that read the same rows have equal keys;
 * see {@link Resolution#key}.
 *
 * @param name spelled as in the catalog
 * @param pin selects the snapshot
 * @param authors the sorted IDs of the view authors who limit the rows; see {@link AuthorLimits}.
 *     For a {@linkplain #policySource policy source}, a marker that is no ID
 */
public record RelationKey(RelationName name, Pin pin, List<String> authors) {
  private static final List<String> POLICY = List.of("(policy)");

  /** Creates the key of a relation that is read with the caller's own policy. */
  public RelationKey(RelationName name, Pin pin) {
    this(name, pin, List.of());
  }

  /**
   * Returns the key of a table as the subqueries of policies read it. No reference of a statement
   * or view has this key.
   */
  public static RelationKey policySource(RelationName name) {
    return new RelationKey(name, Pin.NOW, POLICY);
  }

  /** Returns whether only the subqueries of policies read these rows. */
  public boolean isPolicySource() {
    return authors.equals(POLICY);
  }
}
