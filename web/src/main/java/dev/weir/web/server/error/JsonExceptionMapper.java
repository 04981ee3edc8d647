package dev.weir.web.server.error;

import com.fasterxml.jackson.core.JsonProcessingException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Maps an unparsable request body to BAD_REQUEST with the error's position. */
@Provider
public class JsonExceptionMapper implements ExceptionMapper<JsonProcessingException> {
  @Override
  public Response toResponse(JsonProcessingException failure) {
    return ErrorResponses.of(JsonFailures.toWeir(failure), null);
  }
}
