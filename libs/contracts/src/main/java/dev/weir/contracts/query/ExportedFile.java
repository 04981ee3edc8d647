package dev.weir.contracts.query;

/**
 * A file that a worker has made of a result.
 *
 * @param name with its ending
 * @param format of the file
 * @param bytes of the file
 * @param rows of the result
 * @param expiresEpochMillis when it is deleted
 */
public record ExportedFile(
    String name, ExportFormat format, long bytes, long rows, long expiresEpochMillis) {
  /** The field of an export job's result that holds the {@link OutputAccess} of its file. */
  public static final String ACCESS_FIELD = "access";
}
