package dev.weir.storage;

import java.io.IOException;

/** Thrown when the precondition of a conditional put is not met. Nothing was written. */
public final class PreconditionFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  public PreconditionFailedException(String key, PutCondition condition) {
    super("object " + key + " does not meet the precondition " + condition.kind());
  }
}
