package dev.weir.engine.analyzer.command;

import org.jspecify.annotations.Nullable;

/** Statements that manage Streams. Administrators only. */
public sealed interface StreamCommand extends Command {
  /**
   * A parsed {@code CREATE STREAM} statement.
   *
   * @param settings the settings as JSON
   */
  record CreateStream(String name, String settings, boolean orReplace) implements StreamCommand {
    public static final String KIND = "CREATE STREAM";

    @Override
    public String kind() {
      return KIND;
    }
  }

  /**
   * A parsed {@code DROP STREAM} statement.
   *
   * @param force whether to leave a replication slot behind if it cannot be dropped now
   */
  record DropStream(String name, boolean ifExists, boolean force) implements StreamCommand {
    @Override
    public String kind() {
      return "DROP STREAM";
    }
  }

  /** A parsed {@code SHOW STREAMS} statement. */
  record ShowStreams(@Nullable String like) implements StreamCommand {
    public static final String KIND = "SHOW STREAMS";

    @Override
    public String kind() {
      return KIND;
    }
  }
}
