package dev.weir.contracts.config;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What stands before the host of a URL: {@code USER:PASSWORD@}, or a password alone.
 *
 * @param name null: none
 * @param password null: none
 */
record UrlUser(@Nullable String name, @Nullable String password) {

  static UrlUser of(URI uri) {
    if (uri.getRawUserInfo() == null) {
      return new UrlUser(null, null);
    }
    String[] parts = uri.getRawUserInfo().split(":", 2);
    return new UrlUser(
        parts.length == 2 ? decoded(parts[0]) : null, decoded(parts[parts.length - 1]));
  }

  private static @Nullable String decoded(String text) {
    return text.isEmpty()
        ? null
        : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Without the password: records are printed. */
  @Override
  public String toString() {
    return "UrlUser[name=" + name + "]";
  }
}
