package dev.weir.crds.validation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Hints;
import org.jspecify.annotations.Nullable;

/**
 * A validation error in a resource.
 *
 * @param place the location in the file; null if the resource did not come from a file
 * @param path path of the field, such as {@code spec.charts[2].tpye}; empty if the problem concerns
 *     the whole document
 * @param message description of the problem
 * @param hint how to fix it; null if the message already makes that clear
 * @param code INVALID_RESOURCE, unless callers need to distinguish the problem by a more specific
 *     code
 */
public record Problem(
    @Nullable FileLocation place,
    String path,
    String message,
    @Nullable String hint,
    ErrorCode code) {

  /** Creates a problem with code INVALID_RESOURCE. */
  public Problem(@Nullable FileLocation place, String path, String message, @Nullable String hint) {
    this(place, path, message, hint, ErrorCode.INVALID_RESOURCE);
  }

  /**
   * A location in a file.
   *
   * @param source the file name as the user specified it
   * @param document 1-based document number
   * @param line 1-based line number; 0 if unknown
   */
  public record FileLocation(String source, int document, int line) {}

  /** Creates a problem without a file location. */
  public static Problem of(String path, String message, @Nullable String hint) {
    return new Problem(null, path, message, hint);
  }

  /** Returns a copy with code TABLE_NOT_FOUND, for a table that may still be created. */
  public Problem withMissingTable() {
    return new Problem(place, path, message, hint, ErrorCode.TABLE_NOT_FOUND);
  }

  /**
   * Formats the problem on one line, such as {@code flights.yaml, document 2, line 31: spec.title:
   * missing; …}.
   */
  public String text() {
    StringBuilder text = new StringBuilder();
    if (place != null) {
      text.append(place.source()).append(", document ").append(place.document());
      if (place.line() > 0) {
        text.append(", line ").append(place.line());
      }
      text.append(": ");
    }
    if (!path.isEmpty()) {
      text.append(path).append(": ");
    }
    return text.append(Hints.append(message, hint)).toString();
  }
}
