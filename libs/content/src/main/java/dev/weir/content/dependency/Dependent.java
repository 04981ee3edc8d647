package dev.weir.content.dependency;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.ResourceDocument;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An object that a change breaks.
 *
 * @param certain false if that is assumed, because a statement could not be analyzed
 * @param detail follows the object's name, such as a list of its affected charts
 */
public record Dependent(ContentSummary content, boolean certain, String detail) {
  private static final int PARTS_MAX = 5;

  /** Maximum number of dependents that a message names. The remainder is reported as a count. */
  private static final int NAMES_MAX = 20;

  public Dependent(ContentSummary content, boolean certain) {
    this(content, certain, "");
  }

  /** Lists the charts or cells with these names in parentheses; empty if there are none. */
  static String describeParts(StoredContent stored, Collection<String> names) {
    JsonNode spec = ResourceDocument.read(stored.resource()).path("spec");
    String noun = spec.has("cells") ? "cell" : "chart";
    List<String> titles =
        spec.path(noun + "s")
            .valueStream()
            .filter(part -> names.contains(part.path("name").asText()))
            .map(part -> "'" + part.path("title").asText(part.path("name").asText()) + "'")
            .toList();
    return titles.isEmpty()
        ? ""
        : " (%s%s %s%s)"
            .formatted(
                noun,
                titles.size() == 1 ? "" : "s",
                titles.stream().limit(PARTS_MAX).collect(Collectors.joining(", ")),
                titles.size() > PARTS_MAX ? " and " + (titles.size() - PARTS_MAX) + " more" : "");
  }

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
    return "the %s '%s'%s%s"
        .formatted(
            content.key().kind().label(),
            content.title(),
            detail,
            certain ? "" : " (possibly: some of its queries could not be analyzed)");
  }
}
