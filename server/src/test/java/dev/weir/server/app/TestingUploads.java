package dev.weir.server.app;

import java.nio.file.Path;
import java.util.Objects;

/** The files of uploads, which go a moment after whoever sent them has been answered. */
final class TestingUploads {
  private static final long PAUSE_MILLIS = 20;

  private TestingUploads() {}

  /** Returns when none is left; fails when the test's own timeout interrupts it. */
  static void awaitNone(LocalNode node) {
    Path folder = node.folder().scratch().resolve("uploads");
    try {
      while (Objects.requireNonNull(folder.toFile().list()).length > 0) {
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      throw new AssertionError("files of uploads are left in " + folder, e);
    }
  }
}
