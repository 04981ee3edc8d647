package dev.weir.web.server.error;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/**
 * Converts errors raised by the HTTP layer to an {@code ErrorBody}, preserving their HTTP status.
 */
@Provider
public class HttpExceptionMapper implements ExceptionMapper<WebApplicationException> {
  @Context UriInfo uri;

  @Override
  public Response toResponse(WebApplicationException failure) {
    for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof WeirException own) {
        return ErrorResponses.of(own, null);
      }
      if (cause instanceof JsonProcessingException json) {
        return ErrorResponses.of(JsonFailures.toWeir(json), null);
      }
      if (cause instanceof NumberFormatException malformed) {
        return ErrorResponses.of(notANumber(malformed), null);
      }
    }
    int status = failure.getResponse().getStatus();
    if (status < 400 || failure.getResponse().hasEntity()) {
      return failure.getResponse();
    }
    return Response.status(status)
        .type(MediaType.APPLICATION_JSON_TYPE)
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .entity(ErrorBody.of(describe(status), null))
        .build();
  }

  /** Creates a BAD_REQUEST error, because JAX-RS would report an unparsable parameter as 404. */
  private static WeirException notANumber(NumberFormatException malformed) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "A request parameter is not a valid number.",
        "See GET /api/v1/openapi for the parameter types.",
        malformed);
  }

  private WeirException describe(int status) {
    String path = uri.getPath();
    return switch (status) {
      case 404 ->
          new WeirException(
              ErrorCode.RESOURCE_NOT_FOUND,
              "There is no endpoint at " + path + ".",
              "See GET /api/v1/openapi for the available endpoints.");
      case 405 ->
          new WeirException(
              ErrorCode.BAD_REQUEST,
              path + " does not support this HTTP method.",
              "See GET /api/v1/openapi for the available endpoints.");
      case 406 ->
          new WeirException(
              ErrorCode.BAD_REQUEST,
              path + " cannot produce the media type in the Accept header.",
              "Send 'Accept: application/json'.");
      case 415 ->
          new WeirException(
              ErrorCode.BAD_REQUEST,
              path + " does not accept a request body of this media type.",
              "Send 'Content-Type: application/json'.");
      default ->
          new WeirException(
              status < 500 ? ErrorCode.BAD_REQUEST : ErrorCode.INTERNAL,
              "The request failed with HTTP status " + status + ".",
              null);
    };
  }
}
