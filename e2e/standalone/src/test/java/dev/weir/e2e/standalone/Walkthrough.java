package dev.weir.e2e.standalone;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.e2e.standalone.ManualPage.Block;
import dev.weir.e2e.standalone.ManualPage.Element;
import dev.weir.e2e.standalone.ManualPage.Screenshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Follows a page of the manual as a reader does, in one terminal and in a directory that has only
 * the launcher and the examples, like the release archive. Only port numbers are replaced.
 *
 * <ul>
 *   <li>{@code sh} is run and must succeed. Exported variables reach the later blocks.
 *   <li>{@code text} directly after it must occur in its output; {@code …} matches anything.
 *   <li>{@code sh eventually} is repeated until it has that output. Other labels are skipped.
 *   <li>{@code yaml NAME} is saved as the file NAME.
 *   <li>A screenshot runs the browser steps of that name in {@code web/ui/e2e/manual}. With {@code
 *       -Dweir.update=true}, they also replace the image.
 * </ul>
 */
final class Walkthrough implements AutoCloseable {
  private static final List<String> LINKS = List.of("weir", "examples");
  private static final Path ROOT = RunningWeir.repositoryRoot();
  private static final Duration EVENTUALLY_TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern PORT = Pattern.compile("\\b\\d{4}\\b");

  /** Takes the directory and the block. A reader has neither WEIR_URL nor WEIR_TOKEN. */
  private static final String TERMINAL =
      """
      exec 2>&1
      cd "$1"
      unset WEIR_URL WEIR_TOKEN
      source ./exports
      eval "$2"
      export -p > exports
      """;

  private final RunningWeir weir;
  private final Path directory;
  private final Map<String, String> ports = new HashMap<>();

  Walkthrough(RunningWeir weir, Path directory) throws IOException {
    this.weir = weir;
    this.directory = directory;
    for (String name : LINKS) {
      Files.createSymbolicLink(directory.resolve(name), ROOT.resolve(name));
    }
    Files.createFile(directory.resolve("exports"));
    replacePort(7400, weir.port());
    replacePort(7432, weir.postgresPort());
  }

  /** Replaces a port that the page names with the port of a test server. */
  void replacePort(int documented, int actual) {
    ports.put(String.valueOf(documented), String.valueOf(actual));
  }

  void follow(List<Element> elements) throws IOException {
    for (int i = 0; i < elements.size(); i++) {
      switch (elements.get(i)) {
        case Screenshot(String name) -> browse(name);
        case Block(String language, String file, String text) when language.equals("yaml") -> {
          assertThat(file).as("the file name of%n%s", text).isNotEmpty();
          Files.writeString(directory.resolve(file), withActualPorts(text));
        }
        case Block block when isCommand(block) -> run(block, shownOutput(elements, i + 1));
        case Block _ -> {}
      }
    }
  }

  /** Runs the browser steps of a screenshot, unless the machine has no Chromium. */
  void browse(String screenshot) {
    if ("1".equals(System.getenv("WEIR_SKIP_BROWSER"))) {
      return;
    }
    Path images = Boolean.getBoolean("weir.update") ? ROOT.resolve("docs/images") : directory;
    execute(
        "WEIR_URL=%s WEIR_TOKEN=%s WEIR_SCREENSHOT='%s' '%s' e2e/manual/screenshots.mjs"
            .formatted(
                weir.url(),
                weir.token(),
                images.resolve(screenshot + ".png"),
                ROOT.resolve("web/ui/e2e/run.sh")));
  }

  /** Removes the links, about which JUnit would warn when it deletes the directory. */
  @Override
  public void close() throws IOException {
    for (String name : LINKS) {
      Files.delete(directory.resolve(name));
    }
  }

  private static boolean isCommand(Block block) {
    return block.language().equals("sh") && List.of("", "eventually").contains(block.label());
  }

  private static String shownOutput(List<Element> elements, int index) {
    return index < elements.size()
            && elements.get(index) instanceof Block block
            && block.language().equals("text")
        ? block.text()
        : "";
  }

  private void run(Block block, String shown) {
    String command = withActualPorts(block.text());
    Pattern expected =
        Pattern.compile(
            Arrays.stream(trimLines(withActualPorts(shown)).split("…", -1))
                .map(Pattern::quote)
                .collect(joining(".*")),
            Pattern.DOTALL);
    Instant end = Instant.now().plus(EVENTUALLY_TIMEOUT);
    String output;
    do {
      output = trimLines(execute(command));
    } while (block.label().equals("eventually")
        && !expected.matcher(output).find()
        && Instant.now().isBefore(end));
    assertThat(output).as("the output of%n%s", command).containsPattern(expected);
  }

  private String execute(String command) {
    RunningWeir.Outcome outcome =
        weir.execute(List.of("bash", "-ec", TERMINAL, "bash", directory.toString(), command));
    assertThat(outcome.exitCode()).as("%s%n%s", command, outcome.out()).isZero();
    return outcome.out().replaceAll("(?m)^Picked up JAVA_TOOL_OPTIONS: .*\n", "");
  }

  private String withActualPorts(String text) {
    return PORT.matcher(text).replaceAll(port -> ports.getOrDefault(port.group(), port.group()));
  }

  /** Removes the spaces with which tables pad their last column. */
  private static String trimLines(String text) {
    return text.lines().map(line -> line.stripTrailing() + "\n").collect(joining());
  }
}
