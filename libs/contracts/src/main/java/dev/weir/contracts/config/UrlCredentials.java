package dev.weir.contracts.config;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The user info of a URL: {@code USER:PASSWORD@}, or only a password.
 *
 * @param name null if absent
 * @param password null if absent
 */
record UrlCredentials(@Nullable String name, @Nullable String password) {

  static UrlCredentials of(URI uri) {
    if (uri.getRawUserInfo() == null) {
      return new UrlCredentials(null, null);
    }
    String[] parts = uri.getRawUserInfo().split(":", 2);
    return new UrlCredentials(
        parts.length == 2 ? decode(parts[0]) : null, decode(parts[parts.length - 1]));
  }

  private static @Nullable String decode(String text) {
    return text.isEmpty()
        ? null
        : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Omits the password, because records may be logged. */
  @Override
  public String toString() {
    return "UrlCredentials[name=" + name + "]";
  }
}
