package dev.weir.engine.stream.source;

import java.util.regex.Pattern;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses the dotted table and namespace names in the settings of a Stream. */
final class TargetNames {
  private static final Pattern DOTTED = Pattern.compile("[^.]++(\\.[^.]++){0,16}");

  private TargetNames() {}

  static void check(String field, @Nullable String name) {
    if (name == null || !DOTTED.matcher(name).matches()) {
      throw StreamErrors.invalid(
          field + " is missing or is not a valid name", "Specify a name such as sales.orders.");
    }
  }

  /** Returns the table; an unqualified name is in the namespace {@code default}. */
  static TableIdentifier table(String name) {
    return TableIdentifier.parse(name.contains(".") ? name : "default." + name);
  }

  static Namespace namespace(String name) {
    return Namespace.of(name.split("\\.", -1));
  }
}
