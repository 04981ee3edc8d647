package dev.weir.storage.folder;

import org.jspecify.annotations.Nullable;

/** Parses the forms in which clients write a file URI. */
final class FolderLocations {
  private FolderLocations() {}

  /**
   * Returns the absolute path of {@code file:///p}, {@code file:/p} or {@code /p}; null for any
   * other form.
   */
  static @Nullable String pathOf(String location) {
    if (location.startsWith("file:///")) {
      return location.substring("file://".length());
    }
    if (location.startsWith("file:/") && !location.startsWith("file://")) {
      return location.substring("file:".length());
    }
    return location.startsWith("/") ? location : null;
  }
}
