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
@SuppressWarnings(
    "ArrayRecordComponent") // Instances are never compared, so it does not matter that arrays
                            // compare by identity.
public record Document(String name, String type, byte[] bytes, List<String> notices) {}
