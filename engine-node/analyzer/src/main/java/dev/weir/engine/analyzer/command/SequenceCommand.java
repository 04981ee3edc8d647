package dev.weir.engine.analyzer.command;

import dev.weir.sql.SequenceOptions;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The statements about sequences. Their names are {@linkplain MacroNames#storedSequence stored
 * names}.
 */
public sealed interface SequenceCommand extends WarehouseCommand {
  /** A parsed {@code CREATE SEQUENCE} statement. */
  record CreateSequence(
      TableIdentifier name, boolean ifNotExists, boolean orReplace, SequenceOptions options)
      implements SequenceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "CREATE SEQUENCE", Target.NONE, Descriptor.Retry.ofCreate(ifNotExists || orReplace));
    }
  }

  /**
   * A parsed {@code ALTER SEQUENCE … RESTART} statement.
   *
   * @param next null for the start value
   */
  record RestartSequence(TableIdentifier name, boolean ifExists, @Nullable Long next)
      implements SequenceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("ALTER SEQUENCE", Audit.TEXT, Target.NONE);
    }
  }

  /** A parsed {@code ALTER SEQUENCE … OWNED BY} statement, which is checked but not stored. */
  record OwnSequence(TableIdentifier name, boolean ifExists, TableIdentifier table, String column)
      implements SequenceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "ALTER SEQUENCE", Target.NONE, Descriptor.Retry.IF_CHANGED);
    }
  }

  /** A parsed {@code DROP SEQUENCE} statement. */
  record DropSequence(List<TableIdentifier> names, boolean ifExists, boolean cascade)
      implements SequenceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          "DROP SEQUENCE",
          Target.NONE,
          ifExists ? Descriptor.Retry.IF_CHANGED_OR_DROPPED : Descriptor.Retry.IF_CHANGED);
    }
  }

  /**
   * A parsed {@code SHOW SEQUENCES} statement.
   *
   * @param namespace null for all namespaces
   */
  record ShowSequences(@Nullable Namespace namespace, String like) implements SequenceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW SEQUENCES", Target.NONE, "namespace, name, options");
    }
  }

  /** A parsed {@code SHOW SEQUENCE} statement. */
  record ShowSequence(TableIdentifier name) implements SequenceCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW SEQUENCE", Target.NONE, "last_value BIGINT, is_called BOOLEAN");
    }
  }
}
