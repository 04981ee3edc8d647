package dev.weir.testlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class TestLogListenerTest {
  @TempDir Path directory;

  @Test
  void shouldRecordEachOutcome() throws IOException {
    assertThat(run(Outcomes.class))
        .containsExactlyInAnyOrder(
            "passed|pass(int) [1] value = 7|true|",
            "failed|fail()|false|java.lang.AssertionError: two lines",
            "skipped|disabled()|false|not yet",
            "suite||false|");
  }

  @Test
  void shouldRecordEveryTestOfAnAbortedClass() throws IOException {
    assertThat(run(Aborted.class))
        .containsExactlyInAnyOrder(
            "skipped|pass(int)|true|no cluster",
            "skipped|fail()|false|no cluster",
            "skipped|disabled()|false|no cluster",
            "suite||false|");
  }

  /** Returns the log of a class, without its name and the durations. */
  private List<String> run(Class<?> sample) throws IOException {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(sample))
                .configurationParameter("weir.tests.log", directory.toString())
                .configurationParameter("sample", "true")
                .build());
    return Files.readAllLines(directory.resolve(ProcessHandle.current().pid() + ".tsv")).stream()
        .map(line -> line.split("\t", -1))
        .filter(fields -> fields[1].equals(sample.getName()))
        .map(fields -> String.join("|", fields[0], fields[2], fields[4], fields[5]))
        .toList();
  }

  @EnabledIf("isSample")
  static class Outcomes {
    static boolean isSample(ExtensionContext context) {
      return context.getConfigurationParameter("sample").isPresent();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = 7)
    void pass(int value) {}

    @Test
    void fail() {
      throw new AssertionError("two\n\tlines");
    }

    @Test
    @Disabled("not yet")
    void disabled() {}
  }

  static class Aborted extends Outcomes {
    @BeforeAll
    static void start() {
      abort("no cluster");
    }
  }
}
