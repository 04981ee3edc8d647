package dev.weir.report.image;

import java.util.List;

/**
 * A page of a document, or a picture.
 *
 * @param width in pixels of a screen
 * @param height in pixels of a screen
 * @param svg what is on it
 * @param notices on the first page, the data that the whole document omits or combines
 */
public record Page(int width, int height, String svg, List<String> notices) {}
