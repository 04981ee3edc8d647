package dev.weir.web.api.search;

/**
 * A segment of highlighted text in a search result.
 *
 * @param text the segment; concatenating all segments yields the original text
 * @param found whether the segment matches the search
 */
public record TextPart(String text, boolean found) {}
