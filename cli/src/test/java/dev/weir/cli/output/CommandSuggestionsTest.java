package dev.weir.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.cli.WeirCli;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CommandSuggestionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          up --data /d                  | Try ./weir sql "SHOW TABLES" | Try ./weir sql --data /d "SHOW TABLES"
          up --data /d --port 8400      | See ./weir doctor.           | See ./weir doctor --data /d --port 8400.
          up --data /d --port 8400      | ./weir apply -f PATH         | ./weir apply --data /d -f PATH
          status --data=/d              | Start it with ./weir up      | Start it with ./weir up --data /d
          up                            | './weir token' prints one    | './weir token' prints one
          sql --url http://h:1 x        | ./weir audit ls shows it     | ./weir audit ls --url http://h:1 shows it
          sql --data /d x               | See ./weir test              | See ./weir test
          """)
  void shouldTargetTheSameServer(String ran, String text, String printed) {
    assertThat(CommandSuggestions.adapt(text, parsed(ran.split(" ", -1)))).isEqualTo(printed);
  }

  @Test
  void shouldQuoteArgumentsForTheShell() {
    assertThat(CommandSuggestions.adapt("./weir down", parsed("up", "--data", "Ada's data")))
        .isEqualTo("./weir down --data 'Ada'\\''s data'");
  }

  private static CommandLine parsed(String... arguments) {
    return WeirCli.commandLine().parseArgs(arguments).subcommand().commandSpec().commandLine();
  }
}
