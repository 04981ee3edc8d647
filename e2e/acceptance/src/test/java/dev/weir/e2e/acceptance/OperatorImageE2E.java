package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.dist.UnpackedImage;
import dev.weir.dist.WeirImages;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator's image, run from its own files as a container would see them. */
@Tag("long")
class OperatorImageE2E {
  @Test
  void shouldTakeItsClassesFromTheStartUpCache() throws Exception {
    ClusterBinaries binaries = RunnableImages.binaries();
    UnpackedImage image = RunnableImages.unpack(binaries, WeirImages::operator);
    try {
      image.writable("tmp/logs");
      String log = "-Xlog:class+load:file=/tmp/logs/classes";

      // It lacks its settings, says so and ends.
      assertThat(image.program(binaries.minio(), Map.of("JDK_JAVA_OPTIONS", log)).succeeds())
          .isFalse();

      assertThat(Files.readAllLines(image.file("tmp/logs/classes")))
          .anyMatch(line -> isShared(line, "io.quarkus.runner.ApplicationImpl"))
          .anyMatch(line -> isShared(line, "dev.weir.operator.server.OperatorBeans"));
    } finally {
      image.delete();
    }
  }

  private static boolean isShared(String line, String type) {
    return line.contains(type + " source: shared objects file");
  }
}
