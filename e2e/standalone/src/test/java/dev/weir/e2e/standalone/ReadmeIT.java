package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs every command in the README's {@code sh} blocks verbatim and in order. */
@OnFlights
class ReadmeIT {
  private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

  @Test
  void shouldRunReadmeCommandsVerbatim(RunningWeir weir) throws Exception {
    List<String> commands = commands();
    assertThat(commands).hasSizeGreaterThan(10);
    // Skip the first and last commands, which the fixture itself runs to start and stop Weir.
    assertThat(commands.removeFirst())
        .isEqualTo("./weir up " + String.join(" ", FlightsWeir.APPLIED));
    assertThat(commands.removeLast()).isEqualTo("./weir down");

    Files.createDirectories(RunningWeir.repositoryRoot().resolve("target"));
    for (String command : commands) {
      RunningWeir.Outcome outcome = weir.execute(List.of("bash", "-c", command));
      assertThat(outcome.exitCode()).as("%s%n%s%s", command, outcome.out(), outcome.err()).isZero();
    }
    weir.api().succeed("DROP TABLE people");
    weir.api().succeed("DROP TABLE busy");
  }

  private static List<String> commands() throws Exception {
    Matcher blocks =
        BLOCK.matcher(Files.readString(RunningWeir.repositoryRoot().resolve("README.md")));
    List<String> commands = new ArrayList<>();
    while (blocks.find()) {
      blocks.group(1).lines().filter(line -> !line.isBlank()).forEach(commands::add);
    }
    return commands;
  }
}
