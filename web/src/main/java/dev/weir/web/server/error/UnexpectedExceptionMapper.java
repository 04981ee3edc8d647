package dev.weir.web.server.error;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps unexpected exceptions to INTERNAL. The response contains only a request ID, under which the
 * details are logged.
 */
@Provider
public class UnexpectedExceptionMapper implements ExceptionMapper<Throwable> {
  private static final Logger LOG = LoggerFactory.getLogger(UnexpectedExceptionMapper.class);

  @Override
  public Response toResponse(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof WeirException own) {
        return ErrorResponses.of(own, null);
      }
    }
    String id = "r-" + UUID.randomUUID();
    LOG.atError().addKeyValue("requestId", id).setCause(failure).log("request failed");
    return ErrorResponses.of(
        new WeirException(
            ErrorCode.INTERNAL,
            "The request failed because of an internal error in Weir.",
            "Search the server log for " + id + " to find the details."),
        id);
  }
}
