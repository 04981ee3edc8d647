package dev.weir.contracts.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TroubleshootingPageTest {
  private static final Path PAGE = Path.of("../../docs/operating/troubleshooting.md");

  /**
   * Matches a row of the troubleshooting page's table: an error code, an HTTP status, a cause and
   * an action.
   */
  private static final Pattern ROW =
      Pattern.compile("\\| `([A-Z_]+)` \\| (\\d+) \\| [^|]+ \\| [^|]+ \\|");

  @Test
  void shouldExplainEveryErrorCodeOnce() throws IOException {
    List<String> documented =
        Files.readAllLines(PAGE).stream()
            .map(ROW::matcher)
            .filter(Matcher::matches)
            .map(row -> row.group(1) + " " + row.group(2))
            .toList();

    assertThat(documented)
        .containsExactlyInAnyOrderElementsOf(
            Arrays.stream(ErrorCode.values()).map(code -> code + " " + code.httpStatus()).toList());
  }
}
