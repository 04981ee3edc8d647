package dev.weir.contracts.upload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.upload.FileOption.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FileOptionTest {
  private static final Path PAGE = Path.of("../../docs/reference/sql.md");

  @Test
  void shouldHaveANameForEveryTool() {
    assertThat(Stream.of(Tool.values()).map(FileOption.ON_ERROR::name))
        .containsExactly("ON_ERROR", "--on-error", "onError");
    assertThat(Stream.of(Tool.values()).map(tool -> FileOption.NULL.with("it's n/a", tool)))
        .containsExactly("NULL 'it''s n/a'", "--null 'it'\\''s n/a'", "null=it's n/a");
    assertThat(FileOption.ON_ERROR.with("report", Tool.COMMAND)).isEqualTo("--on-error report");
  }

  @Test
  void shouldBeFoundByEveryName() {
    for (FileOption option : FileOption.values()) {
      for (Tool tool : Tool.values()) {
        assertThat(FileOption.find(option.name(tool))).contains(option);
      }
    }
    assertThat(FileOption.find("dateformat")).contains(FileOption.DATE_FORMAT);
    assertThat(FileOption.find("colour")).isEmpty();
  }

  @Test
  void shouldBeListedInTheReference() throws IOException {
    String table =
        Stream.of(FileOption.values()).map(FileOptionTest::line).collect(Collectors.joining("\n"));
    assertThat(Files.readString(PAGE)).contains(table);
  }

  private static String line(FileOption option) {
    return "| `%s` | `%s` | `%s` | %s | %s |"
        .formatted(
            option.name(Tool.SQL),
            option.name(Tool.COMMAND),
            option.name(Tool.REST),
            option.accepts().replace("|", "\\|"),
            option.description().replace("|", "\\|"));
  }
}
