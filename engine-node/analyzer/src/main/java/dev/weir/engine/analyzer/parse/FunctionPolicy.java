package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.files.BundledResources;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.sql.VolatileCalls;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The functions that a statement may call. It is an allow-list, so that upgrading DuckDB never
 * exposes a new function by accident; a test checks it against DuckDB's function catalog. It
 * includes the {@link FunctionLibrary}. Immutable.
 */
public final class FunctionPolicy {
  private static final String RESOURCE = "functions.txt";
  private static final Pattern MACRO_NAME =
      Pattern.compile("(?!weir_|pg_|model$|measure$)[a-z][a-z0-9_]{0,199}");
  private static final FunctionPolicy DEFAULT = load();

  private final Map<String, Set<String>> sections;

  private FunctionPolicy(Map<String, Set<String>> sections) {
    this.sections = sections;
  }

  /** Returns the policy bundled with this release. */
  public static FunctionPolicy standard() {
    return DEFAULT;
  }

  /** Returns a policy that also allows the given functions, in expressions and in FROM. */
  public FunctionPolicy allowing(Collection<String> functions) {
    Map<String, Set<String>> extended = new HashMap<>(sections);
    for (String section : List.of("expressions", "tables")) {
      Set<String> names = new HashSet<>(sections.getOrDefault(section, Set.of()));
      names.addAll(functions);
      extended.put(section, names);
    }
    return new FunctionPolicy(extended);
  }

  /** Returns whether a scalar, aggregate or window function or a macro is allowed. */
  public boolean allowsExpression(String name) {
    return allows("expressions", name) || FunctionLibrary.contains(name.toLowerCase(Locale.ROOT));
  }

  /** Returns whether a table function is allowed in FROM. */
  public boolean allowsTable(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return allows("tables", name)
        || (FunctionLibrary.contains(folded) && FunctionLibrary.returnsRows(folded));
  }

  /**
   * Returns whether a function is non-deterministic, so that results that use it must not be
   * cached.
   */
  public boolean isVolatile(String name) {
    return VolatileCalls.isVolatile(name) || SequenceCalls.isFunction(name);
  }

  /** Returns whether a function is known and deliberately denied. */
  public boolean denies(String name) {
    return allows("refused", name);
  }

  /**
   * Returns whether a user's macro can have a lowercase name. It must not replace a function that
   * DuckDB's or Weir's own macros call, because row filters and masks use those too.
   */
  public boolean isFreeForMacro(String name) {
    return !allowsExpression(name)
        && !allowsTable(name)
        && !isVolatile(name)
        && !denies(name)
        && MACRO_NAME.matcher(name).matches();
  }

  /** Returns the allowed expression functions, for "did you mean" hints. */
  public Collection<String> expressions() {
    return sections.getOrDefault("expressions", Set.of());
  }

  /** Returns the allowed table functions, for "did you mean" hints. */
  public Collection<String> tables() {
    return sections.getOrDefault("tables", Set.of());
  }

  private boolean allows(String section, String name) {
    return sections.getOrDefault(section, Set.of()).contains(name.toLowerCase(Locale.ROOT));
  }

  private static FunctionPolicy load() {
    Map<String, Set<String>> sections = new HashMap<>();
    Set<String> section = new HashSet<>();
    for (String line : BundledResources.text(FunctionPolicy.class, RESOURCE).lines().toList()) {
      if (line.startsWith("[")) {
        section =
            sections.computeIfAbsent(line.substring(1, line.length() - 1), k -> new HashSet<>());
      } else if (!line.startsWith("#")) {
        for (String name : line.trim().split("\\s+")) {
          if (!name.isEmpty()) {
            section.add(name.toLowerCase(Locale.ROOT));
          }
        }
      }
    }
    for (String name : FunctionLibrary.names()) {
      sections.computeIfAbsent("expressions", _ -> new HashSet<>()).add(name);
    }
    return new FunctionPolicy(sections);
  }
}
