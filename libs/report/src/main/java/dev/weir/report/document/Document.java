package dev.weir.report.document;

import java.util.List;

/**
 * A report as a file.
 *
 * @param name with its ending
 * @param type for mails and browsers, {@code application/pdf}
 * @param bytes what is in it
 * @param notices sentences on the data that the file omits, for the message that carries it
 */
@SuppressWarnings("ArrayRecordComponent") // handed on, never compared
public record Document(String name, String type, byte[] bytes, List<String> notices) {}
