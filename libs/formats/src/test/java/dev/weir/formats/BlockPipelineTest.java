package dev.weir.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("The permit to start workers is process-wide")
class BlockPipelineTest {
  private static final int BLOCKS = 100;

  private BlockPipeline pipeline;

  @BeforeEach
  void writeFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("input"), "123\n".repeat(2 * BLOCKS - 1));
    pipeline = new BlockPipeline(file, new CsvBlockSyntax(',', List.of("id"), 1), 8);
  }

  @Test
  void shouldStartNoWorkersForAConcurrentFile() throws IOException {
    List<Thread> threads = new ArrayList<>();

    pipeline.run(
        TextBlock::index,
        index -> {
          if (index == 0) {
            threads.addAll(listThreads());
          }
        });

    assertThat(threads).hasSize(BLOCKS).containsOnly(Thread.currentThread());
  }

  @Test
  void shouldReleaseTheWorkersWhenCancelled() throws IOException {
    try {
      assertThatThrownBy(
              () -> pipeline.run(TextBlock::index, _ -> Thread.currentThread().interrupt()))
          .hasMessageContaining("the load was cancelled");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }

    assertThat(listThreads()).hasSize(BLOCKS).first().isNotSameAs(Thread.currentThread());
  }

  private List<Thread> listThreads() throws IOException {
    List<Thread> threads = new ArrayList<>();
    pipeline.run(_ -> Thread.currentThread(), threads::add);
    return threads;
  }
}
