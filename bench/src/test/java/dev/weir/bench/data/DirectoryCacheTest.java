package dev.weir.bench.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryCacheTest {
  @TempDir Path root;

  @Test
  void shouldGenerateADirectoryOncePerRecipe() throws IOException {
    DirectoryCache cache = new DirectoryCache(root);
    AtomicInteger created = new AtomicInteger();
    DirectoryCache.Generator maker =
        folder -> Files.writeString(folder.resolve("n"), "" + created.incrementAndGet());

    Path first = cache.directory("data", "recipe 1", maker);

    assertThat(cache.directory("data", "recipe 1", maker)).isEqualTo(first);
    assertThat(first.resolve("n")).hasContent("1");
    assertThat(cache.directory("data", "recipe 2", maker).resolve("n")).hasContent("2");
  }

  @Test
  void shouldCacheNothingWhenGenerationFails() throws IOException {
    DirectoryCache cache = new DirectoryCache(root);

    assertThatThrownBy(
            () ->
                cache.directory(
                    "data",
                    "recipe",
                    folder -> {
                      Files.writeString(folder.resolve("half"), "half");
                      throw new IOException("broken");
                    }))
        .hasMessage("broken");
    try (Stream<Path> left = Files.list(root)) {
      assertThat(left).isEmpty();
    }
  }
}
