package dev.weir.contracts.query;

/**
 * A query whose whole result becomes a file, as its job keeps it.
 *
 * @param query whose result it is
 * @param format of the file
 * @param name of the file, with its ending
 */
public record BackgroundExport(BackgroundQuery query, ExportFormat format, String name) {

  /** The kind of its job. */
  public static final String JOB_KIND = "export";
}
