package dev.weir.meta.access;

import dev.weir.meta.state.v1.ColumnBaseline;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The present and former columns of a table or view. All names are lowercase.
 *
 * @param uuid identifies the relation
 * @param current the field ID of each present column
 * @param holders the field IDs that have had each name, earliest first
 * @param fields the present struct fields whose names have a history
 * @param drops by field ID, the schema that last dropped a column, even if it was restored since
 */
public record ColumnHistory(
    String uuid,
    boolean view,
    Map<String, Integer> current,
    Map<String, List<Integer>> holders,
    List<StructField> fields,
    Map<Integer, Integer> drops) {
  /**
   * A field at any depth of a column.
   *
   * @param names its present and former names
   * @param moved whether its name is not its first, or was first that of another field
   */
  public record StructField(String column, int id, String name, Set<String> names, boolean moved) {}

  /** Returns the present name of a column, or null if it was dropped. */
  @Nullable String nameOf(int id) {
    return current.keySet().stream().filter(name -> current.get(name) == id).findAny().orElse(null);
  }

  List<Integer> holdersOf(String name) {
    return holders.getOrDefault(name, List.of());
  }

  /** Returns the changes of the columns so far, which a policy that is written now accepts. */
  public ColumnBaseline baseline() {
    ColumnBaseline.Builder baseline = ColumnBaseline.newBuilder();
    Set<Integer> dropped = new TreeSet<>();
    Set<Integer> renamed = new HashSet<>();
    for (int id : holders.values().stream().flatMap(List::stream).toList()) {
      if (!dropped.add(id)) {
        renamed.add(id);
      }
    }
    current.forEach(
        (name, id) -> {
          dropped.remove(id);
          if (renamed.contains(id) || !holdersOf(name).getFirst().equals(id)) {
            baseline.putReusedNames(name, id);
          }
        });
    fields.stream()
        .filter(StructField::moved)
        .forEach(field -> baseline.putMovedFields(field.id(), field.name()));
    return baseline.addAllDroppedIds(dropped).putAllDroppingSchemas(drops).build();
  }
}
