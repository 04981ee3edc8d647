package dev.weir.contracts.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The part of a Markdown page that a test generates. It is enclosed by the comments {@code BEGIN
 * SomeTest} and {@code END SomeTest}.
 */
public final class GeneratedSection {
  private GeneratedSection() {}

  /**
   * Asserts that the test's section has the expected content. With {@code -Dweir.update=true},
   * writes that content first.
   */
  public static void check(Path page, Class<?> test, String expected) throws IOException {
    String name = test.getSimpleName();
    String begin = "<!-- BEGIN " + name + ": generated, do not edit -->\n";
    String end = "<!-- END " + name + " -->\n";
    String text = Files.readString(page);
    assertThat(text).as("the markers in %s", page).containsSubsequence(begin, end);
    int from = text.indexOf(begin) + begin.length();
    int to = text.indexOf(end, from);
    String section = "\n" + expected + "\n";

    if (Boolean.getBoolean("weir.update")) {
      Files.writeString(page, text.substring(0, from) + section + text.substring(to));
    } else {
      assertThat(text.substring(from, to))
          .as("%s is stale; run %s with -Dweir.update=true, see CONTRIBUTING.md", page, name)
          .isEqualTo(section);
    }
  }
}
