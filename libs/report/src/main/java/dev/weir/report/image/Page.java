package dev.weir.report.image;

import java.util.List;

/**
 * A rendered page of a document, or a single image.
 *
 * @param width width in CSS pixels
 * @param height height in CSS pixels
 * @param svg the page content
 * @param notices sentences that tell the reader which data the document omits or combines; only the
 *     first page carries them
 */
public record Page(int width, int height, String svg, List<String> notices) {}
