package dev.weir.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineBuildTest {
  @ParameterizedTest
  @ValueSource(strings = {"engine-analyzer", "engine-execution", "sql", "types"})
  void shouldChangeWithEachModuleThatDeterminesResults(String module, @TempDir Path libraries)
      throws IOException {
    Path jar = Files.writeString(libraries.resolve("dev.weir." + module + "-1.0.jar"), "first");
    String first = EngineBuild.name(libraries);

    Files.writeString(libraries.resolve("dev.weir.web-1.0.jar"), "unrelated");
    assertThat(EngineBuild.name(libraries)).isEqualTo(first);

    Files.writeString(jar, "second");
    assertThat(EngineBuild.name(libraries)).isNotEqualTo(first);
  }
}
