package dev.weir.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.build.HostCommand;
import dev.weir.build.LayerWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandaloneArchiveTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldBeReadableByTarWithAndWithoutCompression(boolean compressed, @TempDir Path folder)
      throws IOException {
    byte[] content = "weir\n".repeat(100_000).getBytes(UTF_8);
    Path archive = folder.resolve("weir.tar.gz");

    try (LayerWriter writer =
        new LayerWriter(StandaloneArchive.gzip(Files.newOutputStream(archive), compressed))) {
      writer.file("weir/text", LayerWriter.FILE_MODE, content);
    }

    HostCommand.of("tar", "-xzf", archive.toString()).in(folder).run("unpack the archive");
    assertThat(folder.resolve("weir/text")).hasBinaryContent(content);
    assertThat(Files.size(archive) < content.length).as("is smaller").isEqualTo(compressed);
  }
}
