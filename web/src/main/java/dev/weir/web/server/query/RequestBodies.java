package dev.weir.web.server.query;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON request bodies. Errors report the position of malformed JSON, or the valid field
 * names for an unknown field.
 */
final class RequestBodies {
  /**
   * Maximum size of a request body. It is large enough that a 10 MB statement gets the more
   * specific error of the statement size limit.
   */
  private static final int BYTES_MAX = 32 << 20;

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private RequestBodies() {}

  static <T> T read(InputStream body, Class<T> type) throws IOException {
    byte[] bytes = body.readNBytes(BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BODY_TOO_LARGE,
          "The request body is larger than " + BYTES_MAX + " bytes.",
          "Load large data with './weir load' or COPY instead of embedding it in a "
              + "statement.");
    }
    try {
      T value = JSON.readValue(bytes, type);
      if (value == null) {
        throw malformed("The request body is null.", null);
      }
      return value;
    } catch (UnrecognizedPropertyException unknown) {
      throw malformed(
          "Unknown field '"
              + unknown.getPropertyName()
              + "'. Valid fields are: "
              + unknown.getKnownPropertyIds()
              + ".",
          unknown);
    } catch (MismatchedInputException mismatch) {
      throw malformed(
          mismatch.getPath().isEmpty()
              ? "The request body must be a JSON object."
              : "The field '%s' has a value of the wrong type%s."
                  .formatted(
                      mismatch.getPath().getFirst().getFieldName(),
                      position(mismatch.getLocation())),
          mismatch);
    } catch (JsonProcessingException malformed) {
      // The parser's own message names Java classes and library settings.
      throw malformed(
          "The request body is not valid JSON" + position(malformed.getLocation()) + ".",
          malformed);
    }
  }

  private static WeirException malformed(String message, @Nullable JsonProcessingException cause) {
    return new WeirException(
        ErrorCode.BAD_REQUEST, message, "See GET /api/v1/openapi for the request schemas.", cause);
  }

  private static String position(@Nullable JsonLocation at) {
    return at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
  }
}
