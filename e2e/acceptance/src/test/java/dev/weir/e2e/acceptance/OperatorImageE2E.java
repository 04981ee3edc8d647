package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.dist.image.WeirImage;
import dev.weir.dist.training.Sandbox;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the operator from its unpacked image, with the files that a container would see. */
@Tag("long")
class OperatorImageE2E {
  @ParameterizedTest
  @ValueSource(strings = {"", "-XX:MaxRAM=128m", "-Xms16m"})
  void shouldLoadClassesFromTheStartupCache(String memory) throws Exception {
    try (Sandbox image = RunnableImages.unpack(WeirImage.OPERATOR)) {
      Files.createDirectories(image.file("tmp/logs"));
      String log = memory + " -Xlog:class+load:file=/tmp/logs/classes";

      // The operator reports its missing settings and exits.
      assertThat(image.command(Map.of("JDK_JAVA_OPTIONS", log)).succeeds()).isFalse();

      assertThat(Files.readAllLines(image.file("tmp/logs/classes")))
          .anyMatch(line -> isShared(line, "io.quarkus.runner.ApplicationImpl"))
          .anyMatch(line -> isShared(line, "dev.weir.operator.server.OperatorBeans"));
    }
  }

  private static boolean isShared(String line, String type) {
    return line.contains(type + " source: shared objects file");
  }
}
