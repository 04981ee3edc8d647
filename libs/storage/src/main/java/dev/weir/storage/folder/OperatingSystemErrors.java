package dev.weir.storage.folder;

import java.io.IOException;

/** Recognizes operating system errors by their message, because the JDK does not expose errno. */
final class OperatingSystemErrors {
  private OperatingSystemErrors() {}

  /**
   * Returns whether the message is that of ENOSPC or EDQUOT. It may be localized, so callers also
   * check the free space.
   */
  static boolean isNoSpace(IOException failure) {
    String text = String.valueOf(failure.getMessage());
    return text.contains("No space left on device") || text.contains("Disk quota exceeded");
  }
}
