package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the MCP server with the client of the official Python SDK. */
@OnFlights
class McpClientIT {
  private static final String REQUIREMENT = "mcp==2.4.1";

  @Test
  void shouldRunTheDocumentedSnippet(RunningWeir weir) throws IOException {
    String page = Files.readString(RunningWeir.repositoryRoot().resolve("docs/using/mcp.md"));
    Matcher snippet = Pattern.compile("```python\n(.*?)```", Pattern.DOTALL).matcher(page);

    assertThat(page).contains("pip install " + REQUIREMENT);
    assertThat(snippet.find()).isTrue();
    assertThat(runPython(weir, snippet.group(1).replace("http://127.0.0.1:7400", weir.url())))
        .contains("['ORD', 166341]");
  }

  @Test
  void shouldServeEveryToolWithAndWithoutTheHandshake(RunningWeir weir) throws IOException {
    try (InputStream script = McpClientIT.class.getResourceAsStream("/clients/mcp_session.py")) {
      assertThat(runPython(weir, new String(script.readAllBytes(), StandardCharsets.UTF_8)))
          .endsWith("all steps passed\n");
    }
  }

  private static String runPython(RunningWeir weir, String code) {
    Path python = PythonEnvironment.python(REQUIREMENT + "\n");
    RunningWeir.Outcome outcome = weir.execute(List.of(python.toString(), "-c", code));
    assertThat(outcome.exitCode()).as("%s%n%s", outcome.out(), outcome.err()).isZero();
    return outcome.out();
  }
}
