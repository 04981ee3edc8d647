package dev.weir.meta.catalog;

import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateKeys;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.BadRequestException;

/** Validates Iceberg names and converts them to state keys. */
final class CatalogKeys {
  private CatalogKeys() {}

  /**
   * Returns the key of a namespace.
   *
   * @throws BadRequestException if a level is not a valid name, or there are no or too many levels
   */
  static byte[] namespace(String tenant, Namespace namespace) {
    return StateKeys.namespace(tenant, levels(namespace));
  }

  /** Returns the key of a table or view. Fails like {@link #namespace}. */
  static byte[] relation(String tenant, TableIdentifier name) {
    return StateKeys.relation(
        tenant, levels(name.namespace()), NameValidator.check("table", name.name()));
  }

  private static List<String> levels(Namespace namespace) {
    List<String> levels = List.of(namespace.levels());
    if (levels.isEmpty() || levels.size() > NameValidator.LEVELS_MAX) {
      throw new BadRequestException(
          "A namespace must have 1 to %s levels, but this one has %s",
          NameValidator.LEVELS_MAX, levels.size());
    }
    levels.forEach(level -> NameValidator.check("namespace", level));
    return levels;
  }
}
