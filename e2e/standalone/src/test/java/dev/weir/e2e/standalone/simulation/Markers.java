package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The prefixes by which a value is recognized in any output. A number follows each prefix. */
final class Markers {
  /** A value of a masked column. */
  static final String MASKED = "MASKED_";

  /** A value of a row that the row filter hides. */
  static final String HIDDEN = "HIDDEN_";

  /** A value that restricted users may read. */
  static final String OPEN = "OPEN_";

  /** The identity of a dashboard or notebook. */
  static final String CONTENT = "CONTENT_";

  private static final Pattern SECRET = Pattern.compile("(" + MASKED + "|" + HIDDEN + ")\\d+");
  private static final Pattern IDENTITY = Pattern.compile(CONTENT + "\\d+");

  private Markers() {}

  static void checkNoSecret(String output, String receiver) {
    List<String> found = find(SECRET, output);
    Violation.check(found.isEmpty(), "a secret value reached " + receiver, found);
  }

  static void checkOnlyContent(String output, String identity, String reference) {
    List<String> found = find(IDENTITY, output);
    Violation.check(
        found.stream().allMatch(identity::equals),
        reference + " followed a name to other content",
        found + " instead of " + identity);
  }

  private static List<String> find(Pattern pattern, String output) {
    return pattern.matcher(output).results().map(MatchResult::group).distinct().toList();
  }
}
