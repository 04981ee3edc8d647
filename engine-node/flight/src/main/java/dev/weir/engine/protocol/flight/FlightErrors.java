package dev.weir.engine.protocol.flight;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import org.apache.arrow.flight.CallStatus;
import org.apache.arrow.flight.ErrorFlightMetadata;
import org.apache.arrow.flight.FlightRuntimeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates errors to Flight statuses. The description is self-contained, because most clients
 * show nothing else. The trailer {@code weir-error-code} carries the error code, and {@code
 * weir-error-bin} the {@link ErrorBody} as JSON.
 */
final class FlightErrors {
  private static final Logger LOG = LoggerFactory.getLogger(FlightErrors.class);
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final String CODE = "weir-error-code";
  private static final String BODY = "weir-error-bin";

  private FlightErrors() {}

  static FlightRuntimeException translate(Throwable failure) {
    return switch (failure) {
      case FlightRuntimeException translated -> translated;
      case WeirException known -> translate(known);
      default -> {
        LOG.error("a Flight SQL call failed with an unexpected internal error", failure);
        yield translate(
            new WeirException(
                ErrorCode.INTERNAL,
                "The call failed unexpectedly.",
                "See the server log for details.",
                failure));
      }
    };
  }

  private static FlightRuntimeException translate(WeirException failure) {
    ErrorFlightMetadata metadata = new ErrorFlightMetadata();
    metadata.insert(CODE, failure.code().name());
    metadata.insert(BODY, InternalJson.writeBytes(JSON, ErrorBody.of(failure, null)));
    return status(failure.code())
        .withDescription(text(failure))
        .withMetadata(metadata)
        .withCause(failure)
        .toRuntimeException();
  }

  /** Formats an error as {@code CODE: message (line 1, column 8) Hint}. */
  private static String text(WeirException failure) {
    StringBuilder text =
        new StringBuilder(failure.code().name()).append(": ").append(failure.getMessage());
    SourcePosition at = failure.position();
    if (at != null) {
      text.append(" (line ").append(at.line()).append(", column ").append(at.column()).append(')');
    }
    if (failure.hint() != null) {
      text.append(' ').append(failure.hint());
    }
    return text.toString();
  }

  private static CallStatus status(ErrorCode code) {
    return switch (code) {
      case QUEUE_FULL, OUT_OF_MEMORY, DISK_FULL, RESULT_TOO_LARGE -> CallStatus.RESOURCE_EXHAUSTED;
      case ALREADY_EXISTS, PRIMARY_KEY_DUPLICATE, UNIQUE_VIOLATION -> CallStatus.ALREADY_EXISTS;
      // Flight has no ABORTED status; UNAVAILABLE is the status that clients retry.
      case COMMIT_CONFLICT -> CallStatus.UNAVAILABLE;
      default ->
          switch (code.httpStatus()) {
            case 400, 409, 413, 422 -> CallStatus.INVALID_ARGUMENT;
            case 401 -> CallStatus.UNAUTHENTICATED;
            case 403 -> CallStatus.UNAUTHORIZED;
            case 404 -> CallStatus.NOT_FOUND;
            case 429 -> CallStatus.RESOURCE_EXHAUSTED;
            case 499 -> CallStatus.CANCELLED;
            case 503 -> CallStatus.UNAVAILABLE;
            case 504 -> CallStatus.TIMED_OUT;
            default -> CallStatus.INTERNAL;
          };
    };
  }
}
