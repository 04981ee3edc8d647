package dev.weir.contracts.query;

/**
 * The payload of a job that exports a complete query result to a file.
 *
 * @param query the query to export
 * @param format the file format
 * @param name the file name, including its extension
 */
public record BackgroundExport(BackgroundQuery query, ExportFormat format, String name) {

  /** The job kind of exports. */
  public static final String JOB_KIND = "export";
}
