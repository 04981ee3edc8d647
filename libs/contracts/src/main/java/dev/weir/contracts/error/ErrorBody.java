package dev.weir.contracts.error;

import org.jspecify.annotations.Nullable;

/**
 * The error response of all Weir REST APIs: {@code {"error": {...}}}. The exception is the Iceberg
 * REST catalog, whose specification defines its own error body.
 *
 * @param error the failure
 */
public record ErrorBody(Detail error) {

  /**
   * The details of a failure.
   *
   * @param code name of an {@link ErrorCode}
   * @param message description of the failure
   * @param hint suggested next step; may be null
   * @param line line in the statement; null if the failure has no source position
   * @param column column in the statement; null if {@code line} is null
   * @param length length of the offending text; null if {@code line} is null
   * @param queryId null if no query was created
   */
  public record Detail(
      String code,
      String message,
      @Nullable String hint,
      @Nullable Integer line,
      @Nullable Integer column,
      @Nullable Integer length,
      @Nullable String queryId) {}

  /** Creates the response body for {@code failure}; {@code queryId} may be null. */
  public static ErrorBody of(WeirException failure, @Nullable String queryId) {
    SourcePosition at = failure.position();
    return new ErrorBody(
        new Detail(
            failure.code().name(),
            failure.getMessage(),
            failure.hint(),
            at == null ? null : at.line(),
            at == null ? null : at.column(),
            at == null ? null : at.length(),
            queryId));
  }
}
