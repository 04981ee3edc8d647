package dev.weir.engine.analyzer.command;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor.InTransaction;
import dev.weir.engine.analyzer.command.Descriptor.Retry;
import dev.weir.engine.analyzer.command.Target.Backlog;
import dev.weir.engine.analyzer.command.Target.Change;
import java.time.Duration;
import java.util.Set;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Statements on the snapshots, tags and files of tables, and on dropped tables. */
public sealed interface MaintenanceCommand extends TableCommand.Family {
  /**
   * A parsed {@code RESTORE TABLE} statement.
   *
   * @param target a snapshot ID, a tag, a branch or, if {@code byTime}, a timestamp
   */
  record Restore(TableIdentifier table, boolean byTime, String target)
      implements MaintenanceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "RESTORE TABLE", new Target.Table(table, Change.RESTORE, Backlog.REQUIRED), Retry.NEVER);
    }
  }

  /**
   * A parsed {@code ALTER TABLE … CREATE TAG} statement.
   *
   * @param target as in {@link Restore}; null for the current snapshot
   * @param retention how long the tag lasts from now; null for no limit of its own
   */
  record CreateTag(
      TableIdentifier table,
      String tag,
      boolean ifNotExists,
      boolean orReplace,
      boolean byTime,
      @Nullable String target,
      @Nullable Duration retention)
      implements MaintenanceCommand {
    @Override
    public Descriptor descriptor() {
      Target refs = new Target.Table(table, Change.REFS, Backlog.OPTIONAL);
      return Descriptor.ddl(
          "CREATE TAG", InTransaction.REFUSED, Audit.TEXT, refs, Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code ALTER TABLE … DROP TAG} statement. */
  record DropTag(TableIdentifier table, String tag, boolean ifExists)
      implements MaintenanceCommand {
    @Override
    public Descriptor descriptor() {
      Target refs = new Target.Table(table, Change.REFS, Backlog.AS_READ);
      return Descriptor.ddl("DROP TAG", InTransaction.REFUSED, Audit.TEXT, refs, Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code UNDROP TABLE} statement. */
  record Undrop(TableIdentifier table) implements MaintenanceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl(
          "UNDROP TABLE", Audit.table(table), Target.created(table, false, Backlog.AS_READ));
    }
  }

  /** A parsed {@code PURGE TABLE} statement, which deletes the dropped tables of a name. */
  record Purge(TableIdentifier table) implements MaintenanceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("PURGE TABLE", Audit.table(table), Target.NONE);
    }
  }

  /**
   * A parsed {@code OPTIMIZE TABLE} statement, which compacts small data files into large ones.
   *
   * @param tier limits the statement to the merges that are due in one tier; null for all files
   */
  record Optimize(TableIdentifier table, @Nullable CompactionTier tier)
      implements MaintenanceCommand, WriteCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.operation(
          "OPTIMIZE TABLE",
          ResultShape.summary(
              "OPTIMIZE TABLE",
              "files_removed BIGINT, files_added BIGINT, rows BIGINT, bytes BIGINT"),
          StatementEffect.IDEMPOTENT,
          Audit.NONE,
          Execution.nativeOnly("OPTIMIZE TABLE", Set.of(Privilege.INSERT), Sources.NONE));
    }
  }

  /**
   * A parsed {@code VACUUM} statement, which deletes orphan files.
   *
   * @param table null for the whole warehouse
   * @param retention files younger than this are retained
   */
  record Vacuum(@Nullable TableIdentifier table, Duration retention, boolean dryRun)
      implements MaintenanceCommand {
    @Override
    public Descriptor descriptor() {
      String columns = "table, orphan_files BIGINT, orphan_bytes BIGINT, skipped";
      ResultShape result =
          dryRun ? ResultShape.rows(columns) : ResultShape.summary("VACUUM", columns);
      return Descriptor.operation(
          "VACUUM", result, StatementEffect.IDEMPOTENT, Audit.TEXT, Execution.GATEWAY);
    }
  }
}
