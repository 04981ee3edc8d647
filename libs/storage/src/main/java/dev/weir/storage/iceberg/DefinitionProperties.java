package dev.weir.storage.iceberg;

import dev.weir.contracts.hash.Sha256;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The table properties that define how rows are read and validated, such as logical types and
 * constraints. Iceberg retains earlier schemas but no earlier properties, so {@link MetadataFiles}
 * takes them from a file whose name has the same digest. Stateless.
 */
final class DefinitionProperties {
  /** Changing this list changes the digests of existing files. */
  private static final List<String> PREFIXES =
      List.of(
          "weir.type.",
          "weir.default.",
          "weir.constraints.enforced",
          "weir.constraints.recorded",
          "weir.version-column",
          "weir.replicated-by");

  private static final int DIGEST_BYTES = 4;

  private DefinitionProperties() {}

  /** Returns eight hexadecimal digits that identify the definition in a table's properties. */
  static String digest(Map<String, String> properties) {
    return Sha256.hex(
        select(properties).entrySet().stream()
            .map(property -> property.getKey() + '\0' + property.getValue())
            .collect(Collectors.joining("\0")),
        DIGEST_BYTES);
  }

  /** Replaces the definition in {@code target} with that in {@code source}. */
  static void copy(Map<String, String> source, Map<String, String> target) {
    target.keySet().removeAll(select(target).keySet());
    target.putAll(select(source));
  }

  private static Map<String, String> select(Map<String, String> properties) {
    Map<String, String> selected = new TreeMap<>();
    properties.forEach(
        (name, value) -> {
          if (PREFIXES.stream().anyMatch(name::startsWith)) {
            selected.put(name, value);
          }
        });
    return selected;
  }
}
