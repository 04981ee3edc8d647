package dev.weir.engine.analyzer.scope;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * The columns of a FROM item or of a query's result, in order, with DuckDB's rules for their names.
 * Immutable.
 *
 * @param <V> the meaning of a column to the analysis that uses the scope
 */
public record Scope<V>(List<Column<V>> columns) {
  /**
   * A column.
   *
   * @param label the table name or alias that qualifies it; empty if there is none
   * @param name empty if DuckDB generates the name
   * @param merged whether a join has merged it with another, so that it needs its qualifier
   */
  public record Column<V>(String label, String name, V value, boolean merged) {
    /** Creates a column of a query's result. */
    public Column(String name, V value) {
      this("", name, value, false);
    }

    private Column<V> asMerged() {
      return new Column<>(label, name, value, true);
    }
  }

  /** Returns whether DuckDB treats two identifiers as the same. */
  public static boolean isSame(String first, String second) {
    return first.length() == second.length()
        && (first.equals(second) || fold(first).equals(fold(second)));
  }

  /** DuckDB ignores only the case of ASCII letters. */
  public static String fold(String name) {
    char[] characters = name.toCharArray();
    for (int i = 0; i < characters.length; i++) {
      if (characters[i] < 0x80) {
        characters[i] = Character.toLowerCase(characters[i]);
      }
    }
    return new String(characters);
  }

  private static boolean contains(List<String> names, String name) {
    return !names.isEmpty() && names.stream().anyMatch(each -> isSame(each, name));
  }

  /** Lists the columns of {@code qualifier.*}, or of {@code *} if the qualifier is empty. */
  public List<Column<V>> expand(String qualifier) {
    return columns.stream().filter(column -> isVisible(column, qualifier)).toList();
  }

  /** Lists the columns that a name can refer to; more than one if it is ambiguous. */
  public List<Column<V>> find(String qualifier, String name) {
    List<Column<V>> found = new ArrayList<>();
    for (Column<V> column : columns) {
      if (isSame(column.name, name) && isVisible(column, qualifier)) {
        found.add(column);
      }
    }
    return found;
  }

  private static boolean isVisible(Column<?> column, String qualifier) {
    return qualifier.isEmpty() ? !column.merged : isSame(column.label, qualifier);
  }

  /** Returns whether a dotted name could refer to a column, to its field or to a whole row. */
  public boolean mayResolve(List<String> path) {
    for (Column<V> column : columns) {
      if (isSame(column.name, path.getFirst())) {
        return true;
      }
      for (int i = 0; i < Math.max(1, path.size() - 1); i++) {
        if (isSame(column.label, path.get(i))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Applies {@code AS label(names)}, which renames the leading columns. */
  public Scope<V> rename(String label, List<String> names) {
    List<Column<V>> renamed = new ArrayList<>(columns.size());
    for (Column<V> column : columns) {
      String name = renamed.size() < names.size() ? names.get(renamed.size()) : column.name;
      renamed.add(new Column<>(label, name, column.value, false));
    }
    return new Scope<>(renamed);
  }

  /** Lists the names that a NATURAL JOIN with another scope compares. */
  List<String> listShared(Scope<V> right) {
    return right.expand("").stream()
        .map(Column::name)
        .filter(name -> !name.isEmpty() && !find("", name).isEmpty())
        .toList();
  }

  /**
   * Appends the right side of a join. Each name of USING adds a column at its left position.
   *
   * @param merge returns the value of that column from those of both sides
   * @return empty unless each side has each name exactly once
   */
  public Optional<Scope<V>> join(Scope<V> right, List<String> using, BinaryOperator<V> merge) {
    for (String name : using) {
      if (find("", name).size() != 1 || right.find("", name).size() != 1) {
        return Optional.empty();
      }
    }
    List<Column<V>> joined = new ArrayList<>();
    for (Column<V> column : columns) {
      boolean shared = !column.merged && contains(using, column.name);
      if (shared) {
        V other = right.find("", column.name).getFirst().value;
        joined.add(new Column<>(column.name, merge.apply(column.value, other)));
      }
      joined.add(shared ? column.asMerged() : column);
    }
    for (Column<V> column : right.columns) {
      joined.add(contains(using, column.name) ? column.asMerged() : column);
    }
    return Optional.of(new Scope<>(joined));
  }
}
