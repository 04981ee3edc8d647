package dev.weir.web.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;

/** Restricts operations to administrators. */
public final class Administrators {
  private Administrators() {}

  /**
   * Checks that the caller is an administrator.
   *
   * @param operation completes the sentence "Only administrators can …"
   * @throws WeirException PERMISSION_DENIED
   */
  public static void require(Caller caller, String operation) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can " + operation + ".",
          "Ask an administrator of the tenant '" + caller.tenant() + "'.");
    }
  }
}
