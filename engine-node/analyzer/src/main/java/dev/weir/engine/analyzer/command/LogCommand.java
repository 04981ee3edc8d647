package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.StatementEffect;
import org.apache.iceberg.catalog.TableIdentifier;

/** A statement about the log of a table's streamed rows. */
public sealed interface LogCommand extends WarehouseCommand {
  TableIdentifier table();

  /** A parsed {@code SHOW BACKLOG FROM} statement. */
  record ShowBacklog(TableIdentifier table) implements LogCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW BACKLOG",
          Target.described(table),
          "rows BIGINT, bytes BIGINT, records BIGINT, lag_seconds DOUBLE, "
              + "next_record BIGINT, error");
    }
  }

  /** A parsed {@code SHOW CHANNELS FROM} statement. */
  record ShowChannels(TableIdentifier table) implements LogCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing(
          "SHOW CHANNELS",
          Target.described(table),
          "user, channel, offset BIGINT, applied BOOLEAN, last_batch");
    }
  }

  /** A parsed {@code DISCARD RECORD n FROM} statement. */
  record DiscardRecord(TableIdentifier table, long sequence) implements LogCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.operation(
          "DISCARD RECORD",
          ResultShape.count("DISCARD RECORD"),
          StatementEffect.UNREPEATABLE,
          new Audit.OfRelation("Table", table, " RECORD " + sequence),
          Execution.GATEWAY);
    }
  }
}
