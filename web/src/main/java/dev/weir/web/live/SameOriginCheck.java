package dev.weir.web.live;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Prevents cross-site WebSocket hijacking by checking the {@code Origin} header of the handshake.
 * Browsers send cookies with a handshake from any site, so a malicious page could otherwise connect
 * as the user and read the messages. A page cannot forge that header. Pure functions.
 */
public final class SameOriginCheck {
  private SameOriginCheck() {}

  /**
   * Rejects a cross-origin handshake.
   *
   * @param origin the Origin header, or null if absent
   * @param secure whether the browser connected with TLS
   * @param host the Host header
   * @throws WeirException PERMISSION_DENIED
   */
  public static void require(@Nullable String origin, boolean secure, @Nullable String host) {
    String own = (secure ? "https://" : "http://") + host;
    if (origin == null
        || host == null
        || !origin.toLowerCase(Locale.ROOT).equals(own.toLowerCase(Locale.ROOT))) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "A WebSocket connection authenticated by cookie must originate from this " + "server.",
          "Connect from the Weir UI, or send the header 'Authorization: Bearer TOKEN' "
              + "instead of the cookie.");
    }
  }
}
