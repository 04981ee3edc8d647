package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The view properties that record a view's authors, as user IDs, one per line. Only administrators
 * and gateways can choose their values. There are two, so that adding an author never overwrites
 * the author of a concurrent replacement. Stateless.
 */
public final class ViewAuthors {
  /** The users who wrote the current query. */
  public static final String DEFINED_BY = "weir.defined-by";

  /** The users who have since changed what the view's name means, as by a rename. */
  public static final String ALTERED_BY = "weir.altered-by";

  private ViewAuthors() {}

  /** Returns the sorted IDs of the authors whose permissions can limit a reader. */
  public static List<String> of(Map<String, String> properties) {
    return Stream.of(DEFINED_BY, ALTERED_BY)
        .flatMap(key -> properties.getOrDefault(key, "").lines())
        .filter(id -> !id.isEmpty() && !id.equals(Ids.BUILT_IN_ADMIN))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the properties to commit together with a query that the caller has written. */
  public static Map<String, String> definedBy(Caller caller) {
    return Map.of(DEFINED_BY, String.join("\n", idsOf(caller)), ALTERED_BY, "");
  }

  /**
   * Returns the properties that add the caller to the authors; none if that would limit nothing.
   */
  public static Map<String, String> alteredBy(Caller caller, Map<String, String> properties) {
    if (caller.admin() || of(properties).containsAll(idsOf(caller))) {
      return Map.of();
    }
    Stream<String> earlier = properties.getOrDefault(ALTERED_BY, "").lines();
    return Map.of(
        ALTERED_BY,
        String.join("\n", Stream.concat(earlier, idsOf(caller).stream()).distinct().toList()));
  }

  private static List<String> idsOf(Caller caller) {
    return Stream.concat(Stream.of(caller.id()), caller.limitedBy().stream()).toList();
  }
}
