package dev.weir.report.document;

import java.util.List;

/**
 * A generated report file.
 *
 * @param name file name, including the extension
 * @param type media type, such as {@code application/pdf}
 * @param bytes file content
 * @param notices sentences that describe data omitted from the file, for the accompanying message
 */
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
public record Document(String name, String type, byte[] bytes, List<String> notices) {
  public boolean isImage() {
    return type.startsWith("image/");
  }
}
