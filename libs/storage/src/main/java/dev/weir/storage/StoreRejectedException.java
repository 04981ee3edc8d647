package dev.weir.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store cannot be used until its bucket, credentials or encryption key are fixed,
 * so that an immediate retry would not help. The stored objects may well be intact.
 */
public final class StoreRejectedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String hint;

  /**
   * @param hint the next step for an administrator
   */
  public StoreRejectedException(String message, String hint, @Nullable Throwable cause) {
    super(message, cause);
    this.hint = hint;
  }

  public String hint() {
    return hint;
  }
}
