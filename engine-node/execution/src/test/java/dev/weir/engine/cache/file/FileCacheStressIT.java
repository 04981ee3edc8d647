package dev.weir.engine.cache.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stress test with constant evictions: the cache holds a tenth of the data, and its process is
 * killed repeatedly.
 */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class FileCacheStressIT {
  private static final int FILES = 10;
  private static final int KILLS = 3;
  private static final int RESPONSES = 120;

  @Test
  @Timeout(180)
  void shouldNeverReturnWrongResults(@TempDir Path root) throws Exception {
    List<DataFile> files = new ArrayList<>();
    long bytes = 0;
    try (TestingGatedStore store = new TestingGatedStore(root.resolve("store"))) {
      for (int i = 0; i < FILES; i++) {
        files.add(TestingTableFile.write(store, root, i));
        bytes += files.getLast().fileSizeInBytes();
      }
    }
    for (int execution = 0; execution < KILLS; execution++) {
      Process process = QueryingProcess.start(root.resolve("store"), root, bytes / 10, files);
      try (BufferedReader responses = process.inputReader()) {
        for (int response = 0; response < RESPONSES; response++) {
          assertThat(responses.readLine()).isEqualTo("right");
        }
      } finally {
        process.destroyForcibly().waitFor();
      }
    }
  }
}
