package dev.weir.formats.source;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON parse failures to user-facing errors, without Jackson's settings and class names.
 */
public final class JsonSyntaxError {
  /**
   * Matches the parts of Jackson's messages to remove: character codes, advice about parser
   * features, and source descriptions.
   */
  private static final Pattern INTERNALS =
      Pattern.compile(
          " ?\\((CTRL-CHAR, )?code [^)]*\\)|[:;,]? \\(?(enable `|consider enabling|for \\w+ start"
              + "|start marker|not recognized as one|from `).*",
          Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

  private JsonSyntaxError() {}

  /**
   * @param parser supplies the position if the failure has none
   */
  public static WeirException of(JsonProcessingException failure, @Nullable JsonParser parser) {
    JsonLocation at = failure.getLocation();
    at = at == null && parser != null ? parser.currentLocation() : at;
    String place =
        at == null ? "" : "line " + at.getLineNr() + ", character " + at.getColumnNr() + ": ";
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        place + reason(failure),
        "Nothing was loaded. Correct the file: it must be an array of JSON objects or a"
            + " sequence of objects.",
        failure);
  }

  private static String reason(JsonProcessingException failure) {
    if (failure instanceof JsonEOFException) {
      return "the file ends before its JSON is complete";
    }
    if (failure instanceof StreamConstraintsException) {
      return "a value is too long or nested too deeply: "
          + failure.getOriginalMessage().replaceFirst(", from `.*`", "");
    }
    return "invalid JSON: " + INTERNALS.matcher(failure.getOriginalMessage()).replaceAll("");
  }
}
