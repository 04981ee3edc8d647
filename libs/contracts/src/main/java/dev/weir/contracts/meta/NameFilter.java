package dev.weir.contracts.meta;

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
