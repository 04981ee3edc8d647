package dev.weir.engine.analyzer.command;

import org.apache.iceberg.catalog.TableIdentifier;

/** A statement about the log of a table's streamed rows. */
public sealed interface LogCommand extends Command {
  TableIdentifier table();

  /** A parsed {@code SHOW BACKLOG FROM} statement. */
  record ShowBacklog(TableIdentifier table) implements LogCommand {
    @Override
    public String kind() {
      return "SHOW BACKLOG";
    }
  }

  /** A parsed {@code SHOW CHANNELS FROM} statement. */
  record ShowChannels(TableIdentifier table) implements LogCommand {
    @Override
    public String kind() {
      return "SHOW CHANNELS";
    }
  }

  /** A parsed {@code DISCARD RECORD n FROM} statement. */
  record DiscardRecord(TableIdentifier table, long sequence) implements LogCommand {
    @Override
    public String kind() {
      return "DISCARD RECORD";
    }
  }
}
