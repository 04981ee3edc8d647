package dev.weir.content.dependency;

import dev.weir.database.content.ContentSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An object that a change breaks.
 *
 * @param certain false if that is assumed, because a statement could not be analyzed
 */
public record Dependent(ContentSummary content, boolean certain) {
  /** Maximum number of dependents that a message names. The remainder is reported as a count. */
  private static final int NAMES_MAX = 20;

  /** Returns a noun phrase for each visible dependent, followed by counts of the others. */
  public static List<String> describe(
      List<Dependent> dependents, Predicate<ContentSummary> visible) {
    List<Dependent> shown =
        dependents.stream().filter(each -> visible.test(each.content())).toList();
    List<String> names =
        shown.stream()
            .limit(NAMES_MAX)
            .map(Dependent::name)
            .collect(Collectors.toCollection(ArrayList::new));
    if (shown.size() > NAMES_MAX) {
      names.add(shown.size() - NAMES_MAX + " more");
    }
    int hidden = dependents.size() - shown.size();
    if (hidden > 0) {
      names.add(
          hidden
              + (hidden == 1 ? " object that is" : " objects that are")
              + " not shared with you");
    }
    return names;
  }

  private String name() {
    return "the %s '%s'%s"
        .formatted(
            content.key().kind().label(),
            content.title(),
            certain ? "" : " (possibly: some of its queries could not be analyzed)");
  }
}
