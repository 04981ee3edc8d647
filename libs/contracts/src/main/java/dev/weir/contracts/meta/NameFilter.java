package dev.weir.contracts.meta;

import dev.weir.contracts.meta.v1.ListRelationsRequest;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Selects tables and views by their own name, in any namespace. Names are case-sensitive.
 * Immutable.
 *
 * @param patterns names in which {@link #WILDCARD} stands for any one character
 */
public record NameFilter(Set<String> names, Set<String> patterns) {
  public static final char WILDCARD = '_';

  /** Maximum number of names and patterns. Each costs a lookup in every namespace. */
  public static final int SIZE_MAX = 32;

  public NameFilter {
    names = Set.copyOf(names);
    patterns = Set.copyOf(patterns);
  }

  /** Returns the filter of a request; empty if the request lists all relations. */
  public static Optional<NameFilter> of(ListRelationsRequest request) {
    int size = request.getNamesCount() + request.getNamePatternsCount();
    return size == 0 || size > SIZE_MAX
        ? Optional.empty()
        : Optional.of(
            new NameFilter(
                Set.copyOf(request.getNamesList()), Set.copyOf(request.getNamePatternsList())));
  }

  /** Adds the filter to a request. The response may still contain other relations. */
  public ListRelationsRequest.Builder addTo(ListRelationsRequest.Builder request) {
    // No relation has the empty name, whereas no name at all would select every relation.
    return names.isEmpty() && patterns.isEmpty()
        ? request.addNames("")
        : request.addAllNames(names).addAllNamePatterns(patterns);
  }

  public boolean matches(String name) {
    return names.contains(name) || patterns.stream().anyMatch(pattern -> matches(pattern, name));
  }

  /** Returns whether a name matches one pattern. */
  public static boolean matches(String pattern, String name) {
    int[] expected = pattern.codePoints().toArray();
    int[] actual = name.codePoints().toArray();
    return expected.length == actual.length
        && IntStream.range(0, actual.length)
            .allMatch(i -> expected[i] == WILDCARD || expected[i] == actual[i]);
  }
}
