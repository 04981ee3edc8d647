package dev.weir.server.app;

import java.nio.file.Path;
import java.util.Objects;

/** Waits for the cleanup of upload files, which are deleted shortly after the response is sent. */
final class TestingUploads {
  private static final long PAUSE_MILLIS = 20;

  private TestingUploads() {}

  /** Waits until no upload file remains. Fails if the test's timeout interrupts the wait. */
  static void awaitNone(StandaloneNode node) {
    Path folder = node.folder().scratch().resolve("uploads");
    try {
      while (Objects.requireNonNull(folder.toFile().list()).length > 0) {
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      throw new AssertionError("upload files remain in " + folder, e);
    }
  }
}
