package dev.weir.queue;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Finds the servers that {@code ./weir test} installs. */
public final class TestingPrograms {
  private TestingPrograms() {}

  /** Returns the path of an executable, and skips the test if it is not installed. */
  public static String require(String name) {
    return Arrays.stream(
            (System.getenv("PATH") + File.pathSeparator + "/usr/sbin")
                .split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst()
        .orElseGet(() -> abort(name + " is not installed"));
  }
}
