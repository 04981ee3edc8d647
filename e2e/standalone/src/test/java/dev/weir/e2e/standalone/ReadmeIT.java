package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Runs the {@code sh} blocks of the README and of the tutorial verbatim and in order. Blocks with a
 * label, such as {@code sh test} or {@code sh kubernetes}, are not run here.
 */
@OnFlights
class ReadmeIT {
  private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

  @Test
  void shouldRunReadmeCommandsVerbatim(RunningWeir weir) throws Exception {
    List<String> commands = commandsAfterStart("README.md");
    assertThat(commands).isNotEmpty();

    run(weir, commands);
  }

  @Test
  void shouldRunTutorialCommandsVerbatim(RunningWeir weir) throws Exception {
    List<String> commands = commandsAfterStart("docs/using/getting-started.md");
    assertThat(commands).hasSizeGreaterThan(10);
    // Other tests share the server, so the fixture stops it.
    assertThat(commands.removeLast()).isEqualTo("./weir down");

    run(weir, commands);

    weir.api().succeed("DROP TABLE people");
    weir.api().succeed("DROP TABLE busy");
    weir.api().succeed("DROP ROLE flight_readers");
  }

  private static void run(RunningWeir weir, List<String> commands) throws IOException {
    Files.createDirectories(RunningWeir.repositoryRoot().resolve("target"));
    for (String command : commands) {
      RunningWeir.Outcome outcome = weir.execute(List.of("bash", "-c", command));
      assertThat(outcome.exitCode()).as("%s%n%s%s", command, outcome.out(), outcome.err()).isZero();
    }
  }

  /** Returns a page's commands except the first, which the fixture has run to start Weir. */
  private static List<String> commandsAfterStart(String page) throws IOException {
    Matcher blocks = BLOCK.matcher(Files.readString(RunningWeir.repositoryRoot().resolve(page)));
    List<String> commands = new ArrayList<>();
    while (blocks.find()) {
      blocks.group(1).lines().filter(line -> !line.isBlank()).forEach(commands::add);
    }
    assertThat(commands.removeFirst())
        .isEqualTo("./weir up " + String.join(" ", FlightsWeir.APPLIED));
    return commands;
  }
}
