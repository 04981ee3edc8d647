package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.FileSystemException;

/** Converts the failures of a result's sink to errors. Stateless. */
final class SinkFailures {
  private SinkFailures() {}

  static WeirException of(IOException e, boolean streamed) {
    boolean full = e instanceof FileSystemException file && isDiskFull(file);
    if (full) {
      return new WeirException(
          ErrorCode.DISK_FULL,
          "there is no disk space left for the result",
          "Free up disk space, or return fewer rows.",
          e);
    }
    return new WeirException(
        streamed ? ErrorCode.CANCELLED : ErrorCode.INTERNAL,
        streamed ? "the client disconnected" : "the result cannot be stored: " + e.getMessage(),
        null,
        e);
  }

  private static boolean isDiskFull(FileSystemException e) {
    return e.getReason() != null && e.getReason().contains("No space left");
  }
}
