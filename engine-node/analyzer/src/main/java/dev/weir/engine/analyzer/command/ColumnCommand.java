package dev.weir.engine.analyzer.command;

import dev.weir.engine.analyzer.command.Descriptor.Retry;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.engine.analyzer.command.Target.Change;
import dev.weir.sql.TypeName;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** The ALTER TABLE statements that change columns. */
public sealed interface ColumnCommand extends TableCommand.Family {
  /** Returns the table that has the columns. */
  TableIdentifier table();

  /** A parsed {@code ALTER TABLE … ADD COLUMN} statement. */
  record AddColumn(TableIdentifier table, ColumnDefinition column, boolean ifNotExists)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      Retry retry = ifNotExists ? Retry.IF_CHANGED_OR_CREATED : Retry.IF_CHANGED;
      return alter(table, Change.COLUMNS, Backlog.REQUIRED, retry);
    }
  }

  /**
   * A parsed {@code ALTER TABLE … DROP COLUMN} statement.
   *
   * @param cascade whether the statement has CASCADE, which requires that no view reads the table
   */
  record DropColumn(TableIdentifier table, String column, boolean ifExists, boolean cascade)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.COLUMNS, Backlog.REQUIRED, Retry.IF_CHANGED);
    }
  }

  /**
   * A parsed {@code ALTER TABLE} statement with several changes.
   *
   * @param changes each is a {@link DropColumn}, or an {@link AddColumn} that needs no backfill
   */
  record AlterColumns(TableIdentifier table, List<TableCommand> changes) implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.COLUMNS, Backlog.REQUIRED, Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code ALTER TABLE … RENAME COLUMN … TO …} statement. */
  record RenameColumn(TableIdentifier table, String column, String newName)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.COLUMNS, Backlog.UNLESS_FAILING, Retry.IF_CHANGED);
    }
  }

  /**
   * A parsed {@code ALTER TABLE … ALTER COLUMN … COMMENT} or {@code COMMENT ON COLUMN} statement.
   * An empty string removes the comment.
   */
  record CommentColumn(TableIdentifier table, String column, String comment)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.DEFINITION, Backlog.OPTIONAL, Retry.IF_CHANGED);
    }
  }

  /**
   * A parsed {@code ALTER COLUMN … SET DEFAULT}, or {@code DROP DEFAULT} if there is no expression.
   */
  record SetDefault(TableIdentifier table, String column, @Nullable String expression)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.DEFINITION, Backlog.UNLESS_FAILING, Retry.IF_CHANGED);
    }
  }

  /**
   * A parsed ADD, DROP or RENAME of a field inside a column.
   *
   * @param parent the path of the struct that has the field
   * @param change an {@link AddColumn}, {@link DropColumn} or {@link RenameColumn} of the field
   */
  record ChangeField(TableIdentifier table, List<String> parent, ColumnCommand change)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return change.descriptor();
    }
  }

  /**
   * A parsed {@code ALTER TABLE … ALTER COLUMN … TYPE} statement.
   *
   * @param using the expression of the USING clause, not validated yet; null if absent
   */
  record SetType(TableIdentifier table, String column, TypeName type, @Nullable String using)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.COLUMNS, Backlog.REQUIRED, Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code ALTER COLUMN … SET NOT NULL} or {@code DROP NOT NULL}. */
  record SetRequired(TableIdentifier table, String column, boolean required)
      implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return alter(table, Change.DEFINITION, Backlog.REQUIRED, Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code ALTER COLUMN … RESTART WITH}. A counter is not transactional. */
  record RestartIdentity(TableIdentifier table, String column, long next) implements ColumnCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl(
          "ALTER TABLE", Audit.TEXT, new Target.Table(table, Change.CONSTRAINTS, Backlog.OPTIONAL));
    }
  }

  private static Descriptor alter(
      TableIdentifier table, Change change, Backlog backlog, Retry retry) {
    return Descriptor.transactionalDdl(
        "ALTER TABLE", new Target.Table(table, change, backlog), retry);
  }
}
