package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The content of a table at one point in its order of writes. It does no I/O. */
final class TableState {
  final List<Column> columns = new ArrayList<>();

  /** The values by key and column ID. Keys are unique even in a table without a primary key. */
  final Map<Long, Map<Long, Object>> rows = new TreeMap<>();

  /** The versions of the streamed deletes that must still block older rows, by key. */
  final Map<Long, Long> tombstones = new TreeMap<>();

  final Set<String> notNull = new TreeSet<>();
  boolean keyed;
  boolean versioned;

  /** Whether the load ID of {@link RowOperations} is recorded. */
  boolean loaded;

  /** Counts the changes after which RESTORE TABLE may refuse an earlier snapshot. */
  int definition;

  /** Whether the policy is known to fit, so that restricted users must not be refused. */
  boolean policyFits;

  TableState copy() {
    TableState copy = new TableState();
    copy.columns.addAll(columns);
    rows.forEach((key, row) -> copy.rows.put(key, new HashMap<>(row)));
    copy.tombstones.putAll(tombstones);
    copy.notNull.addAll(notNull);
    copy.keyed = keyed;
    copy.versioned = versioned;
    copy.loaded = loaded;
    copy.definition = definition;
    copy.policyFits = policyFits;
    return copy;
  }

  Column column(String name) {
    return columns.get(names().indexOf(name));
  }

  /** Returns the present form of a column, unless it was dropped. */
  Optional<Column> find(Column column) {
    return columns.stream().filter(present -> present.id() == column.id()).findFirst();
  }

  boolean hasDroppedValues(Column column) {
    return find(column).isEmpty()
        && rows.values().stream().anyMatch(row -> row.containsKey(column.id()));
  }

  List<String> names() {
    return columns.stream().map(Column::name).toList();
  }

  List<String> secretNames() {
    return columns.stream().filter(Column::secret).map(Column::name).sorted().toList();
  }

  /** Stores a row. A value follows a renamed column, or else goes to the column with its name. */
  void put(Row row) {
    Map<Long, Object> stored = new HashMap<>();
    row.values()
        .forEach(
            (column, value) -> {
              boolean replaced = find(column).isEmpty() && names().contains(column.name());
              stored.put(replaced ? column(column.name()).id() : column.id(), value);
            });
    rows.put(row.key(), stored);
  }

  void increment(long key) {
    if (rows.containsKey(key)) {
      rows.get(key).computeIfPresent(column("n").id(), (id, value) -> (Long) value + 1);
    }
  }

  /** Returns the version that a streamed change of a key must reach to take effect. */
  long version(long key) {
    long stored = rows.containsKey(key) ? (Long) rows.get(key).get(column("ver").id()) : 0;
    return versioned ? Math.max(stored, tombstones.getOrDefault(key, 0L)) : 0;
  }

  /** Applies RESTORE TABLE. Dropped columns return, and displace later columns of their names. */
  void restore(TableState earlier) {
    rows.clear();
    rows.putAll(earlier.copy().rows);
    tombstones.entrySet().retainAll(earlier.tombstones.entrySet());
    if (definition == earlier.definition) {
      tombstones.putAll(earlier.tombstones);
    }
    loaded = earlier.loaded;
    if (earlier.columns.stream().allMatch(column -> find(column).isPresent())) {
      return;
    }
    List<Column> later = columns.stream().filter(column -> earlier.find(column).isEmpty()).toList();
    List<Column> renamed =
        earlier.columns.stream().map(column -> find(column).orElse(column)).toList();
    boolean clash = renamed.stream().map(Column::name).distinct().count() < renamed.size();
    columns.clear();
    renamed.forEach(
        column ->
            columns.add(clash ? column.named(earlier.find(column).orElseThrow().name()) : column));
    later.stream().filter(column -> !names().contains(column.name())).forEach(columns::add);
    policyFits = false;
  }

  void copyValues(Column from, Column to) {
    rows.values().forEach(row -> row.put(to.id(), row.get(from.id())));
  }

  List<String> render() {
    return render(names(), key -> true);
  }

  /** Returns the selected rows, sorted, each as its values separated by bars. */
  List<String> render(List<String> names, Predicate<Long> keys) {
    return rows.keySet().stream()
        .filter(keys)
        .map(
            key ->
                names.stream()
                    .map(name -> String.valueOf(rows.get(key).get(column(name).id())))
                    .collect(Collectors.joining("|")))
        .sorted()
        .toList();
  }
}
