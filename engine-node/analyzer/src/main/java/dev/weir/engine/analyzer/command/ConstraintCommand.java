package dev.weir.engine.analyzer.command;

import dev.weir.engine.analyzer.command.Descriptor.Retry;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.sql.TableConstraint;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;

/** The statements that add and drop constraints and indexes. */
public sealed interface ConstraintCommand extends TableCommand.Family {
  /** A parsed {@code ALTER TABLE … ADD CONSTRAINT} or {@code CREATE INDEX} statement. */
  record AddConstraint(TableIdentifier table, TableConstraint constraint, boolean ifNotExists)
      implements ConstraintCommand {
    @Override
    public Descriptor descriptor() {
      return ddl(
          constraint.kind().isIndex() ? "CREATE INDEX" : "ALTER TABLE",
          table,
          constraint.kind().isEnforced() ? Backlog.REQUIRED : Backlog.OPTIONAL);
    }
  }

  /** A parsed {@code ALTER TABLE … ADD PRIMARY KEY} statement. */
  record AddPrimaryKey(TableIdentifier table, List<String> columns) implements ConstraintCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "ALTER TABLE",
          new Target.Table(table, Target.Change.DEFINITION, Backlog.REQUIRED),
          Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code ALTER TABLE … DROP CONSTRAINT} statement, which can also name an index. */
  record DropConstraint(TableIdentifier table, String name, boolean ifExists)
      implements ConstraintCommand {
    @Override
    public Descriptor descriptor() {
      return ddl("ALTER TABLE", table, Backlog.OPTIONAL);
    }
  }

  /** A parsed {@code DROP INDEX} statement. */
  record DropIndex(TableIdentifier index, boolean ifExists) implements ConstraintCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl("DROP INDEX", Target.NONE, Retry.IF_CHANGED);
    }
  }

  private static Descriptor ddl(String kind, TableIdentifier table, Backlog backlog) {
    return Descriptor.transactionalDdl(
        kind, new Target.Table(table, Target.Change.CONSTRAINTS, backlog), Retry.IF_CHANGED);
  }
}
