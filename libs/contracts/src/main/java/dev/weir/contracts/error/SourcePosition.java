package dev.weir.contracts.error;

/**
 * A position in the text of a statement.
 *
 * @param line 1-based line number
 * @param column 1-based column, counted in UTF-16 code units as editors do
 * @param length number of UTF-16 code units to underline, at least 1
 */
public record SourcePosition(int line, int column, int length) {}
