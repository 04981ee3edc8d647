package dev.weir.web.server.http;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Parses the expected version from an {@code If-Match} header. */
public final class IfMatch {
  private IfMatch() {}

  /**
   * Parses the header.
   *
   * @param header null, {@code *}, or a version with or without quotes
   * @return the version, or empty if any version is acceptable
   * @throws WeirException BAD_REQUEST if the header is malformed
   */
  public static OptionalLong parse(@Nullable String header) {
    if (header == null || header.isBlank() || header.trim().equals("*")) {
      return OptionalLong.empty();
    }
    String text = header.trim();
    if (text.length() > 2 && text.startsWith("\"") && text.endsWith("\"")) {
      text = text.substring(1, text.length() - 1);
    }
    try {
      return OptionalLong.of(Long.parseLong(text));
    } catch (NumberFormatException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The If-Match header is not a valid version: " + header,
          "Set If-Match to the 'version' of the object as you read it, or omit the header.",
          e);
    }
  }
}
