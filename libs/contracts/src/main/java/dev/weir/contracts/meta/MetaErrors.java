package dev.weir.contracts.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link WeirException} and gRPC statuses. The message is sent as the status
 * description; the code, hint and source position are sent in the trailers {@code weir-error-code},
 * {@code weir-error-hint} and {@code weir-error-position}.
 */
public final class MetaErrors {
  /** Name of an {@link ErrorCode}. */
  public static final Metadata.Key<String> CODE =
      Metadata.Key.of("weir-error-code", Metadata.ASCII_STRING_MARSHALLER);

  /** The hint as percent-encoded UTF-8, because trailers are ASCII and hints may quote any name. */
  public static final Metadata.Key<String> HINT =
      Metadata.Key.of("weir-error-hint", Metadata.ASCII_STRING_MARSHALLER);

  /** Line, column and length of a {@link SourcePosition}, separated by colons. */
  public static final Metadata.Key<String> POSITION =
      Metadata.Key.of("weir-error-position", Metadata.ASCII_STRING_MARSHALLER);

  /** gRPC's trailer for the delay of a retry. A negative value prevents the retry. */
  private static final Metadata.Key<String> RETRY_PUSHBACK =
      Metadata.Key.of("grpc-retry-pushback-ms", Metadata.ASCII_STRING_MARSHALLER);

  private static final Pattern POSITION_FORM = Pattern.compile("(\\d{1,9}):(\\d{1,9}):(\\d{1,9})");

  private MetaErrors() {}

  /** Converts a failure to the gRPC status that a server responds with. */
  public static StatusRuntimeException toStatus(WeirException failure) {
    Metadata trailers = new Metadata();
    trailers.put(CODE, failure.code().name());
    String hint = failure.hint();
    if (hint != null) {
      trailers.put(HINT, URLEncoder.encode(hint, StandardCharsets.UTF_8));
    }
    SourcePosition at = failure.position();
    if (at != null) {
      trailers.put(POSITION, at.line() + ":" + at.column() + ":" + at.length());
    }
    return statusOf(failure.code())
        .withDescription(failure.getMessage())
        .withCause(failure)
        .asRuntimeException(trailers);
  }

  /** Like {@link #toStatus}, for a failure that the client's channel must not retry. */
  public static StatusRuntimeException toStatusWithoutRetry(WeirException failure) {
    StatusRuntimeException status = toStatus(failure);
    Objects.requireNonNull(status.getTrailers()).put(RETRY_PUSHBACK, "-1");
    return status;
  }

  /**
   * Converts a failed call to the exception that a client throws. An unreachable server maps to
   * UNAVAILABLE.
   */
  public static WeirException fromStatus(StatusRuntimeException failure) {
    return from(failure.getStatus(), failure.getTrailers(), failure);
  }

  /** Same as {@link #fromStatus(StatusRuntimeException)}, for the checked exception. */
  public static WeirException fromStatus(StatusException failure) {
    return from(failure.getStatus(), failure.getTrailers(), failure);
  }

  private static WeirException from(Status status, @Nullable Metadata trailers, Throwable cause) {
    ErrorCode code = codeOf(status, trailers);
    String description = status.getDescription();
    String hint = trailers == null ? null : trailers.get(HINT);
    return new WeirException(
        code,
        description == null
            ? "the remote component returned gRPC status " + status.getCode()
            : description,
        hint == null ? null : URLDecoder.decode(hint, StandardCharsets.UTF_8),
        trailers == null ? null : position(trailers.get(POSITION)),
        cause);
  }

  private static @Nullable SourcePosition position(@Nullable String text) {
    Matcher parts = POSITION_FORM.matcher(text == null ? "" : text);
    return parts.matches()
        ? new SourcePosition(
            Integer.parseInt(parts.group(1)),
            Integer.parseInt(parts.group(2)),
            Integer.parseInt(parts.group(3)))
        : null;
  }

  private static ErrorCode codeOf(Status status, @Nullable Metadata trailers) {
    String name = trailers == null ? null : trailers.get(CODE);
    if (name != null) {
      for (ErrorCode code : ErrorCode.values()) {
        if (code.name().equals(name)) {
          return code;
        }
      }
    }
    return switch (status.getCode()) {
      case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
      case DEADLINE_EXCEEDED -> ErrorCode.DEADLINE_EXCEEDED;
      case CANCELLED -> ErrorCode.CANCELLED;
      case UNAUTHENTICATED -> ErrorCode.UNAUTHENTICATED;
      case PERMISSION_DENIED -> ErrorCode.PERMISSION_DENIED;
      case INVALID_ARGUMENT -> ErrorCode.BAD_REQUEST;
      case NOT_FOUND -> ErrorCode.RESOURCE_NOT_FOUND;
      case ALREADY_EXISTS -> ErrorCode.ALREADY_EXISTS;
      default -> ErrorCode.INTERNAL;
    };
  }

  private static Status statusOf(ErrorCode code) {
    return switch (code) {
      case UNAUTHENTICATED, SCOPE_REFUSED -> Status.UNAUTHENTICATED;
      case PERMISSION_DENIED -> Status.PERMISSION_DENIED;
      case ALREADY_EXISTS -> Status.ALREADY_EXISTS;
      case COMMIT_CONFLICT -> Status.ABORTED;
      case UNAVAILABLE -> Status.UNAVAILABLE;
      case DEADLINE_EXCEEDED -> Status.DEADLINE_EXCEEDED;
      case CANCELLED -> Status.CANCELLED;
      case COMMIT_STATE_UNKNOWN -> Status.UNKNOWN;
      case NAMESPACE_NOT_EMPTY -> Status.FAILED_PRECONDITION;
      default ->
          switch (code.httpStatus()) {
            case 404 -> Status.NOT_FOUND;
            case 400, 422 -> Status.INVALID_ARGUMENT;
            case 413 -> Status.RESOURCE_EXHAUSTED;
            default -> Status.INTERNAL;
          };
    };
  }
}
