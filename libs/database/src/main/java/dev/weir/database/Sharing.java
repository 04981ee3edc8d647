package dev.weir.database;

import dev.weir.contracts.query.Ids;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Who but its owner and administrators may see and change an object.
 *
 * @param readers ids of the roles that may see it; none: everybody may
 * @param editors those of them that may change it too
 */
public record Sharing(List<String> readers, List<String> editors) {
  /** Everybody may see it. */
  public static final Sharing OPEN = new Sharing(List.of(), List.of());

  public Sharing {
    readers = List.copyOf(readers);
    editors = List.copyOf(editors);
  }

  /** The same with the names of the roles, as a resource lists them. */
  public Sharing names() {
    return new Sharing(
        readers.stream().map(Ids::name).toList(), editors.stream().map(Ids::name).toList());
  }

  /**
   * Replaces role names with ids. A role that is listed already keeps its id, so that saving an
   * object never shares it with a later role of the same name.
   *
   * @param roleIds maps a newly listed name to its id; loaded only if there is one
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
