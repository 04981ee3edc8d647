package dev.weir.engine.analyzer.resolve;

/**
 * A relation in one statement: equal for references that read the same rows. See {@link
 * Resolution#key}.
 *
 * @param name as the catalog spells it
 * @param pin which state of it
 */
public record RelationKey(RelationName name, Pin pin) {}
