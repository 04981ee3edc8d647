package dev.weir.report.image;

import java.util.List;

/**
 * A rendered page of a document, or a single image.
 *
 * @param width width in CSS pixels
 * @param height height in CSS pixels
 * @param svg the page content
 * @param notices on the first page only, descriptions of data that the whole document omits or
 *     combines
 */
public record Page(int width, int height, String svg, List<String> notices) {}
