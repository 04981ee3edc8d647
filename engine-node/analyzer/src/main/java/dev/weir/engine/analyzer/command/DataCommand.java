package dev.weir.engine.analyzer.command;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.engine.analyzer.command.Target.Change;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Statements that change the rows of a table. */
public sealed interface DataCommand extends WarehouseCommand, WriteCommand {

  /** Returns the target table. */
  TableIdentifier table();

  /**
   * A WITH clause before a write statement.
   *
   * @param clause the text, including the keyword WITH
   * @param names the names that the clause defines
   */
  record With(SqlSlice clause, List<String> names) {}

  /** How the values of an INSERT are matched to the target columns. */
  enum Mapping {
    BY_POSITION,
    BY_NAME,
    /** The statement has no query and inserts one row of defaults. */
    DEFAULT_VALUES
  }

  /**
   * A parsed {@code INSERT INTO} statement.
   *
   * @param alias table alias for use in the ON CONFLICT clause; null if absent
   * @param columns target columns; empty for all columns in table order
   * @param orReplace whether existing rows with the same key are replaced
   * @param conflict action for a row whose key already exists; if null, such a row fails the
   *     statement
   * @param with null if absent
   */
  record Insert(
      TableIdentifier table,
      @Nullable String alias,
      List<String> columns,
      boolean orReplace,
      SqlSlice query,
      @Nullable Conflict conflict,
      Mapping mapping,
      @Nullable With with)
      implements DataCommand {
    /** Returns a copy that inserts the query's columns, by position, into the given columns. */
    public Insert into(List<String> targets) {
      return new Insert(
          table, alias, targets, orReplace, query, conflict, Mapping.BY_POSITION, with);
    }

    @Override
    public Descriptor descriptor() {
      Stream<SqlSlice> upsert =
          conflict == null ? Stream.empty() : Sources.slices(conflict.assignments, conflict.where);
      Sources sources = Sources.of(with, null, Stream.concat(Stream.of(query), upsert));
      return Descriptor.dml(
          "INSERT",
          ResultShape.count("INSERT 0 #"),
          Audit.NONE,
          new Target.Table(table, Change.ROWS, Backlog.REQUIRED),
          new Execution(Set.of(Privilege.INSERT), sources, true, trinoRefusal()));
    }

    private @Nullable String trinoRefusal() {
      if (conflict != null) {
        return "INSERT … ON CONFLICT";
      }
      return mapping == Mapping.BY_POSITION ? null : "INSERT with BY NAME or DEFAULT VALUES";
    }
  }

  /**
   * An {@code ON CONFLICT} clause.
   *
   * @param offset position of the column list in the statement
   * @param key conflict target columns; empty for the primary key
   * @param assignments the DO UPDATE assignments; empty for DO NOTHING
   * @param where selects the existing rows to update; null for all
   */
  record Conflict(
      int offset, List<String> key, List<Assignment> assignments, @Nullable SqlSlice where) {}

  /**
   * A parsed {@code COPY … FROM} statement with one or more files.
   *
   * @param columns target columns; empty to use the file's column names
   * @param options keyed by lowercase name; a flag without a value is {@code true}
   */
  record Copy(
      TableIdentifier table, List<String> columns, List<String> files, Map<String, String> options)
      implements DataCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.dml(
          "COPY",
          ResultShape.count("COPY #").withDetails("rejected BIGINT, reject_report, notes"),
          Audit.table(table),
          new Target.Table(table, Change.ROWS, Backlog.REQUIRED),
          Execution.nativeOnly("COPY", Execution.ANY_WRITE, Sources.NONE));
    }
  }

  /**
   * A parsed {@code DELETE FROM} statement.
   *
   * @param alias table alias; null if absent
   * @param using the joined tables; null if absent
   * @param where row filter; null for all rows
   * @param with null if absent
   */
  record Delete(
      TableIdentifier table,
      @Nullable String alias,
      @Nullable SqlSlice using,
      @Nullable SqlSlice where,
      @Nullable With with)
      implements DataCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.dml(
          "DELETE",
          ResultShape.count("DELETE #"),
          Audit.NONE,
          new Target.Table(table, Change.MATCHING_ROWS, Backlog.REQUIRED),
          Execution.nativeOnly(
              "DELETE",
              Set.of(Privilege.DELETE),
              Sources.of(with, using, Stream.ofNullable(where))));
    }
  }

  /** A {@code column = value} assignment of an UPDATE. */
  record Assignment(String column, int offset, SqlSlice value) {}

  /**
   * A parsed {@code UPDATE} statement.
   *
   * @param alias table alias; null if absent
   * @param from the joined tables; null if absent
   * @param where row filter; null for all rows
   * @param with null if absent
   */
  record Update(
      TableIdentifier table,
      @Nullable String alias,
      List<Assignment> assignments,
      @Nullable SqlSlice from,
      @Nullable SqlSlice where,
      @Nullable With with)
      implements DataCommand {
    @Override
    public Descriptor descriptor() {
      Sources sources = Sources.of(with, from, Sources.slices(assignments, where));
      return Descriptor.dml(
          "UPDATE",
          ResultShape.count("UPDATE #"),
          Audit.NONE,
          new Target.Table(table, Change.MATCHING_ROWS, Backlog.REQUIRED),
          Execution.nativeOnly("UPDATE", Set.of(Privilege.UPDATE), sources));
    }
  }

  /**
   * A parsed {@code MERGE INTO} statement.
   *
   * @param alias table alias; null if absent
   * @param source one item of a FROM clause, including its alias
   * @param on the join condition; null if the statement has {@code USING (columns)}
   * @param using the join columns; empty if the statement has ON
   * @param with null if absent
   */
  record Merge(
      TableIdentifier table,
      @Nullable String alias,
      SqlSlice source,
      @Nullable SqlSlice on,
      List<String> using,
      List<MergeClause> clauses,
      @Nullable With with)
      implements DataCommand {
    @Override
    public Descriptor descriptor() {
      Stream<SqlSlice> expressions =
          Stream.concat(Stream.ofNullable(on), clauses.stream().flatMap(Sources::slices));
      return Descriptor.dml(
          "MERGE",
          ResultShape.count("MERGE #"),
          Audit.NONE,
          new Target.Table(table, Change.MATCHING_ROWS, Backlog.REQUIRED),
          Execution.nativeOnly(
              "MERGE", Execution.ANY_WRITE, Sources.of(with, source, expressions)));
    }

    /** Returns the privileges that the actions require on the target table. */
    public Set<Privilege> privileges() {
      Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
      for (MergeClause clause : clauses) {
        if (clause.inserts()) {
          privileges.add(Privilege.INSERT);
        } else if (clause.updates()) {
          privileges.add(Privilege.UPDATE);
        } else if (clause.deletes()) {
          privileges.add(Privilege.DELETE);
        }
      }
      return privileges;
    }
  }

  /**
   * An INSERT, UPDATE, DELETE or MERGE with a RETURNING clause. It is not deduplicated, because a
   * repeated execution could not return the rows.
   *
   * @param alias the name by which the list refers to the table
   * @param list the select list over the changed rows
   */
  record Returning(DataCommand change, String alias, SqlSlice list) implements DataCommand {
    @Override
    public TableIdentifier table() {
      return change.table();
    }

    @Override
    public Descriptor descriptor() {
      Descriptor write = change.descriptor();
      Sources sources = write.execution().sources();
      return new Descriptor(
          write.kind(),
          new ResultShape(List.of(), List.of(), true, write.result().tag()),
          StatementEffect.UNREPEATABLE,
          write.transaction(),
          write.audit(),
          write.history(),
          write.target(),
          write.retry(),
          Execution.nativeOnly(
              "RETURNING",
              write.execution().writePrivileges(),
              new Sources(
                  sources.with(), sources.from(), sources.expressions(), sources.tables(), list)));
    }
  }

  /** A parsed {@code TRUNCATE} statement, which deletes all rows but not the table. */
  record Truncate(TableIdentifier table) implements DataCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.dml(
          "TRUNCATE",
          ResultShape.count("TRUNCATE TABLE"),
          Audit.table(table),
          new Target.Table(table, Change.ROWS, Backlog.REQUIRED),
          Execution.WRITE);
    }
  }
}
