package dev.weir.web.server.error;

import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/**
 * Like {@link JsonExceptionMapper}, but overrides Quarkus's built-in mapper for mismatched input.
 */
@Provider
public class JsonShapeExceptionMapper implements ExceptionMapper<MismatchedInputException> {
  @Override
  public Response toResponse(MismatchedInputException failure) {
    return ErrorResponses.of(JsonFailures.toWeir(failure), null);
  }
}
