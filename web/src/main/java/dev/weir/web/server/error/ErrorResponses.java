package dev.weir.web.server.error;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.Nullable;

/** Builds the HTTP response for an error. */
final class ErrorResponses {
  /** The shortest commit interval, after which a full backlog may have room again. */
  private static final Integer RETRY_SECONDS = 1;

  private ErrorResponses() {}

  static Response of(WeirException failure, @Nullable String queryId) {
    return Response.status(failure.code().httpStatus())
        .type(MediaType.APPLICATION_JSON_TYPE)
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .header(
            HttpHeaders.RETRY_AFTER,
            failure.code() == ErrorCode.BACKLOG_FULL ? RETRY_SECONDS : null)
        .entity(ErrorBody.of(failure, queryId))
        .build();
  }
}
