package dev.weir.report.document;

import dev.weir.report.image.Page;
import java.util.List;

/**
 * A generated report file.
 *
 * @param name file name, including the extension
 * @param type media type, such as {@code application/pdf}
 * @param bytes file content
 * @param notices sentences that describe data omitted from the file, for the accompanying message
 * @param figures the key numbers of a newly rendered file, for the accompanying message
 */
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
public record Document(
    String name, String type, byte[] bytes, List<String> notices, List<Page.Figure> figures) {
  /** Creates a file without key numbers. */
  public Document(String name, String type, byte[] bytes, List<String> notices) {
    this(name, type, bytes, notices, List.of());
  }

  public boolean isImage() {
    return type.startsWith("image/");
  }
}
