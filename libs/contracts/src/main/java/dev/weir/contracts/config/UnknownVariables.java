package dev.weir.contracts.config;

import java.util.List;
import java.util.Set;

/** Finds the {@code WEIR_} environment variables that a process does not read. Stateless. */
public final class UnknownVariables {
  private UnknownVariables() {}

  /** Returns a warning for each unknown name. Values are omitted, because they may be secrets. */
  public static List<String> warnings(Set<String> present, Set<String> known) {
    return present.stream()
        .filter(name -> name.startsWith("WEIR_") && !known.contains(name))
        .sorted()
        .map(
            name ->
                name
                    + " is not a known setting and is ignored; see docs/reference/configuration.md")
        .toList();
  }
}
