package dev.weir.engine.analyzer.command;

import dev.weir.contracts.owner.ManagedKind;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** The objects that a statement changes or describes. Immutable. */
public sealed interface Target {
  Target NONE = new None();

  /** No object that can have a backlog, a policy or an owner. */
  record None() implements Target {}

  /** A table or view, named as in the statement. */
  record Table(TableIdentifier name, Change change, Backlog backlog) implements Target {}

  /** Several tables or views that one statement drops. */
  record Tables(List<Table> tables) implements Target {}

  /** A namespace, which the statement may drop together with its tables. */
  record Schema(Namespace name, boolean dropsTables) implements Target {}

  /** Roles, connections or streams that the statement redefines or drops. */
  record Named(ManagedKind kind, List<String> names) implements Target {}

  /** The tables that the caller's transaction has changed. */
  record Staged() implements Target {}

  /** How a statement changes its table. */
  enum Change {
    NONE,
    ROWS,
    /** Changes the rows that it finds by reading the table. */
    MATCHING_ROWS,
    /** Changes tags. */
    REFS,
    /** Changes constraints, indexes or counters, which no resource declares. */
    CONSTRAINTS,
    RESTORE,
    CREATE,
    REPLACE,
    /** Adds, drops or renames columns. */
    COLUMNS,
    /** Changes any other part of the definition. */
    DEFINITION,
    DROP;

    /** Returns whether the name is that of a new table, which no temporary table can shadow. */
    public boolean creates() {
      return this == CREATE || this == REPLACE;
    }

    /** Returns whether the table may then differ from the resource that declares it. */
    public boolean redefines() {
      return this == REPLACE || this == COLUMNS || this == DEFINITION || this == DROP;
    }

    /** Returns whether a row filter or mask may then lack a column. */
    public boolean affectsPolicies() {
      return creates() || this == COLUMNS || this == RESTORE;
    }
  }

  /** How much a statement depends on the streamed rows that were acknowledged before it began. */
  enum Backlog {
    REQUIRED,
    /** The statement may repair a backlog that fails, or rescue the rows of its table. */
    UNLESS_FAILING,
    /** The rows can also be applied after the statement. */
    OPTIONAL,
    /** As OPTIONAL, but only in a transaction, where a read fixes the version for later writes. */
    AS_READ
  }

  /** Returns the tables and views that the statement names as its target. */
  default List<Table> tables() {
    return this instanceof Table table ? List.of(table) : List.of();
  }

  static Table described(TableIdentifier name) {
    return new Table(name, Change.NONE, Backlog.AS_READ);
  }

  static Table created(TableIdentifier name, boolean orReplace, Backlog backlog) {
    return new Table(name, orReplace ? Change.REPLACE : Change.CREATE, backlog);
  }

  static Target named(ManagedKind kind, String name) {
    return new Named(kind, List.of(name));
  }
}
