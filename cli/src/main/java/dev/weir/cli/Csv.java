package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/** Fields of RFC 4180. */
final class Csv {
  /** Text that a reader may take for a remark, a ruled line, or quotes and blanks of its own. */
  private static final Pattern ODD = Pattern.compile("(?s)['#\\s].*|.*['\\s]|[-=_+|*:]+");

  private Csv() {}

  /**
   * A value as a field: null is empty, text is quoted when it must be (the empty string always).
   */
  static String field(JsonNode value) {
    if (value.isNull()) {
      return "";
    }
    String text = value.isContainerNode() ? value.toString() : value.asText();
    boolean quote =
        text.isEmpty()
            || value.isTextual() && ODD.matcher(text).matches()
            || text.indexOf(',') >= 0
            || text.indexOf('"') >= 0
            || text.indexOf('\n') >= 0
            || text.indexOf('\r') >= 0;
    return quote ? '"' + text.replace("\"", "\"\"") + '"' : text;
  }
}
