package dev.weir.storage;

import java.io.IOException;

/** Thrown when the store's disk or quota is full. Nothing was written. */
public final class DiskFullException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * @param message describes the write that failed
   * @param cause the operating system's error
   */
  public DiskFullException(String message, IOException cause) {
    super(message, cause);
  }
}
