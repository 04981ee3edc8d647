package dev.weir.web.api.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A request to store or test a connection.
 *
 * @param username null to keep the stored credentials, which is possible only while the type, host,
 *     port and TLS setting are unchanged
 * @param password null exactly if {@code username} is; may be empty
 */
public record ConnectionRequest(
    ConnectionProperties settings, @Nullable String username, @Nullable String password) {
  /** Omits the credentials, so that the record is safe to log. */
  @Override
  public String toString() {
    return "ConnectionRequest[settings=" + settings + "]";
  }
}
