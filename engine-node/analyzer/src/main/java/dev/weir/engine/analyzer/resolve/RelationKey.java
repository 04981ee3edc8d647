package dev.weir.engine.analyzer.resolve;

import java.util.List;

/**
 * Identifies a relation within one statement. References that read the same rows have equal keys;
 * see {@link Resolution#key}.
 *
 * @param name spelled as in the catalog
 * @param pin selects the snapshot
 * @param authors the sorted IDs of the view authors who limit the rows; see {@link AuthorLimits}
 */
public record RelationKey(RelationName name, Pin pin, List<String> authors) {
  /** Creates the key of a relation that is read with the caller's own policy. */
  public RelationKey(RelationName name, Pin pin) {
    this(name, pin, List.of());
  }
}
