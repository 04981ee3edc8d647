package dev.weir.cli.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlFilesTest {
  private static final String TEXT = "title: Zürich\n";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void shouldReadUnicode(String charset) throws IOException {
    Path file = Files.writeString(folder.resolve("a.yaml"), TEXT, Charset.forName(charset));

    assertThat(YamlFiles.read(file)).isEqualTo(TEXT);
  }

  @Test
  void shouldNameAFileInAnotherEncoding() throws IOException {
    Path file = Files.writeString(folder.resolve("a.yaml"), TEXT, StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> YamlFiles.read(file))
        .hasMessageContaining("a.yaml is not valid UTF-8 at byte 8");
  }
}
