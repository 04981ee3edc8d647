package dev.weir.database;

import dev.weir.contracts.query.Ids;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The roles that may view and edit an object, in addition to its owner and administrators.
 *
 * @param readers IDs of the roles that may view it; empty if all users may
 * @param editors the subset of {@code readers} that may also edit it
 */
public record Sharing(List<String> readers, List<String> editors) {
  /** All users may view the object. */
  public static final Sharing OPEN = new Sharing(List.of(), List.of());

  public Sharing {
    readers = List.copyOf(readers);
    editors = List.copyOf(editors);
  }

  /** Returns a copy with role names instead of IDs, as a resource lists them. */
  public Sharing names() {
    return new Sharing(
        readers.stream().map(Ids::name).toList(), editors.stream().map(Ids::name).toList());
  }

  /**
   * Replaces role names with role IDs. A role that {@code stored} already lists keeps its ID, so
   * that saving an object never shares it with a newly created role of the same name.
   *
   * @param roleIds supplies the mapping from names to IDs; called only if a role is not listed in
   *     {@code stored}
   */
  public Sharing bind(Sharing stored, Supplier<UnaryOperator<String>> roleIds) {
    Map<String, String> ids = new HashMap<>();
    stored.readers.forEach(id -> ids.put(Ids.name(id), id));
    if (!ids.keySet().containsAll(readers)) {
      UnaryOperator<String> current = roleIds.get();
      readers.forEach(name -> ids.computeIfAbsent(name, current));
    }
    return new Sharing(
        readers.stream().map(ids::get).toList(), editors.stream().map(ids::get).toList());
  }
}
