package dev.weir.engine.analyzer.resolve;

/**
 * Identifies a relation within one statement. References that read the same rows have equal keys;
 * see {@link Resolution#key}.
 *
 * @param name spelled as in the catalog
 * @param pin selects the snapshot
 */
public record RelationKey(RelationName name, Pin pin) {}
