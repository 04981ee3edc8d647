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
 * @param figures the key numbers of the document; only the first page carries them
 */
public record Page(int width, int height, String svg, List<String> notices, List<Figure> figures) {

  /**
   * The texts of a big number or a gauge, as its card shows them.
   *
   * @param note the period, comparison, notices and filters; may be empty
   */
  public record Figure(String title, String value, String note) {}
}
