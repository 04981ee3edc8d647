package dev.weir.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import java.util.Arrays;

/** Converts the errors in REST responses to exceptions. */
public final class ApiErrors {
  private ApiErrors() {}

  /** Converts the {@code error} object of a response, a query status or a job. */
  public static WeirException toException(JsonNode error) {
    return toException(error, ErrorCode.INTERNAL);
  }

  /**
   * Converts an {@code error} object to an exception. Uses {@code fallback} if this release does
   * not know the object's error code.
   */
  static WeirException toException(JsonNode error, ErrorCode fallback) {
    String name = error.path("code").asText();
    ErrorCode code =
        Arrays.stream(ErrorCode.values())
            .filter(known -> known.name().equals(name))
            .findFirst()
            .orElse(fallback);
    SourcePosition position =
        error.hasNonNull("line")
            ? new SourcePosition(
                error.path("line").asInt(),
                error.path("column").asInt(1),
                error.path("length").asInt(1))
            : null;
    return new WeirException(
        code, error.path("message").asText(), error.path("hint").asText(null), position, null);
  }

  static ErrorCode codeOfStatus(int status) {
    return switch (status) {
      case 400, 422 -> ErrorCode.BAD_REQUEST;
      case 401 -> ErrorCode.UNAUTHENTICATED;
      case 403 -> ErrorCode.PERMISSION_DENIED;
      case 404 -> ErrorCode.RESOURCE_NOT_FOUND;
      case 409, 412 -> ErrorCode.COMMIT_CONFLICT;
      case 502, 503, 504 -> ErrorCode.UNAVAILABLE;
      default -> ErrorCode.INTERNAL;
    };
  }
}
