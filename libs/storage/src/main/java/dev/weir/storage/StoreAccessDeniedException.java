package dev.weir.storage;

import java.nio.file.AccessDeniedException;

/** Thrown when a bucket rejects the credentials, or denies them a request. */
public final class StoreAccessDeniedException extends AccessDeniedException {
  private static final long serialVersionUID = 1L;

  private final String hint;

  /**
   * @param hint the next step for an administrator
   */
  public StoreAccessDeniedException(String key, String reason, String hint) {
    super(key, null, reason);
    this.hint = hint;
  }

  public String hint() {
    return hint;
  }
}
