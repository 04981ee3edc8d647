package dev.weir.formats;

import java.io.IOException;

/** Signals input that only the sequential reader can interpret or report. Never shown to users. */
final class NotCleanException extends IOException {
  private static final long serialVersionUID = 1;

  NotCleanException(String reason) {
    super(reason);
  }

  static void require(boolean clean, String reason) throws NotCleanException {
    if (!clean) {
      throw new NotCleanException(reason);
    }
  }
}
