package dev.weir.crds;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Null-safe defaults and unmodifiable copies for the constructors of spec records. */
public final class SpecDefaults {

  private SpecDefaults() {}

  /** Returns an unmodifiable copy, or an empty list for null. Null elements are rejected. */
  public static <T> List<T> copyOf(@Nullable List<T> list) {
    return list == null ? List.of() : List.copyOf(list);
  }

  /**
   * Returns an unmodifiable copy, or an empty map for null. Preserves key order, so that a resource
   * serializes as it was written.
   */
  public static <V> Map<String, V> copyOf(@Nullable Map<String, V> map) {
    return map == null ? Map.of() : java.util.Collections.unmodifiableMap(new LinkedHashMap<>(map));
  }

  /** Returns {@code value}, or {@code otherwise} if it is null. */
  public static <T> T orElse(@Nullable T value, T otherwise) {
    return value == null ? otherwise : value;
  }
}
