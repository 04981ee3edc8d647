package dev.weir.contracts.job;

import dev.weir.contracts.query.OutputAccess;
import java.util.List;

/**
 * A file that a worker exported from a query result.
 *
 * @param name the file name, including its extension
 * @param format the file format
 * @param bytes the file size
 * @param rows the number of exported rows
 * @param expiresEpochMillis when the file is deleted
 * @param warnings the warnings of the query; none for an export of an earlier release
 */
public record ExportedFile(
    String name,
    ExportFormat format,
    long bytes,
    long rows,
    long expiresEpochMillis,
    List<String> warnings) {
  /**
   * Name of the field in an export job's result that holds the {@link OutputAccess}: the
   * permissions with which the file was produced.
   */
  public static final String ACCESS_FIELD = "access";

  public ExportedFile {
    warnings = warnings == null ? List.of() : List.copyOf(warnings);
  }

  public ExportedFile withoutWarnings() {
    return new ExportedFile(name, format, bytes, rows, expiresEpochMillis, List.of());
  }
}
