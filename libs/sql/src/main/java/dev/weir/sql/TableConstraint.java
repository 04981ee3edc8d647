package dev.weir.sql;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A constraint or index of a table, other than its primary key and NOT NULL. Immutable.
 *
 * @param name empty if a statement leaves the name to Weir
 * @param columns for CHECK, the columns that the condition reads; empty before it is validated
 * @param condition the expression of a CHECK constraint; otherwise empty
 * @param reference the target of a foreign key; otherwise null
 */
public record TableConstraint(
    String name, Kind kind, List<String> columns, String condition, @Nullable Reference reference) {
  /** The kinds of constraints. Table properties store these names. */
  public enum Kind {
    CHECK,
    UNIQUE,
    UNIQUE_INDEX,
    INDEX,
    FOREIGN_KEY;

    public boolean isUnique() {
      return this == UNIQUE || this == UNIQUE_INDEX;
    }

    public boolean isEnforced() {
      return this == CHECK || isUnique();
    }

    /** Returns whether CREATE INDEX defines this kind. */
    public boolean isIndex() {
      return this == INDEX || this == UNIQUE_INDEX;
    }
  }

  /** The referential actions of a foreign key. Table properties store these names. */
  public enum Action {
    NO_ACTION,
    RESTRICT,
    CASCADE,
    SET_NULL,
    SET_DEFAULT;

    /** Returns the action's keywords. */
    public String sql() {
      return name().replace('_', ' ');
    }
  }

  /**
   * The REFERENCES clause of a foreign key. Like a view, it refers to its table by name.
   *
   * @param table the levels of the table's name
   */
  public record Reference(
      List<String> table, List<String> columns, Action onUpdate, Action onDelete) {
    /** Rejects incomplete stored values. */
    public Reference {
      table = List.copyOf(table);
      columns = List.copyOf(columns);
      Objects.checkIndex(0, table.size());
      Objects.requireNonNull(onUpdate);
      Objects.requireNonNull(onDelete);
    }
  }

  /** Rejects incomplete stored values. */
  public TableConstraint {
    Objects.requireNonNull(name);
    Objects.requireNonNull(kind);
    Objects.requireNonNull(condition);
    columns = List.copyOf(columns);
    if ((kind == Kind.FOREIGN_KEY) == (reference == null)
        || (kind != Kind.CHECK && columns.isEmpty())) {
      throw new IllegalArgumentException("the constraint " + name + " is incomplete");
    }
  }

  /** Returns a UNIQUE constraint or an index. */
  public static TableConstraint of(String name, Kind kind, List<String> columns) {
    return new TableConstraint(name, kind, columns, "", null);
  }

  public TableConstraint withName(String other) {
    return new TableConstraint(other, kind, columns, condition, reference);
  }

  public TableConstraint withColumns(List<String> others) {
    return new TableConstraint(name, kind, others, condition, reference);
  }

  public TableConstraint withCondition(String other) {
    return new TableConstraint(name, kind, columns, other, reference);
  }

  /** Returns this foreign key with another target. */
  public TableConstraint withTarget(List<String> table, List<String> targets) {
    Reference old = Objects.requireNonNull(reference);
    return new TableConstraint(
        name, kind, columns, condition, new Reference(table, targets, old.onUpdate, old.onDelete));
  }

  /** Returns the clause that follows {@code CONSTRAINT name}, or the column list of an index. */
  public String definition(UnaryOperator<String> quote) {
    return switch (kind) {
      case CHECK -> "CHECK (" + condition + (condition.contains("--") ? "\n)" : ")");
      case UNIQUE -> "UNIQUE " + list(columns, quote);
      case INDEX, UNIQUE_INDEX -> list(columns, quote);
      case FOREIGN_KEY ->
          "FOREIGN KEY "
              + list(columns, quote)
              + " REFERENCES "
              + reference.table.stream().map(quote).collect(Collectors.joining("."))
              + list(reference.columns, quote)
              + action("UPDATE", reference.onUpdate)
              + action("DELETE", reference.onDelete);
    };
  }

  private static String action(String event, Action action) {
    return action == Action.NO_ACTION ? "" : " ON " + event + " " + action.sql();
  }

  private static String list(List<String> names, UnaryOperator<String> quote) {
    return names.stream().map(quote).collect(Collectors.joining(", ", "(", ")"));
  }
}
