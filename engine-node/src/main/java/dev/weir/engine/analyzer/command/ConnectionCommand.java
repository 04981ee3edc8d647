package dev.weir.engine.analyzer.command;

/** Statements that manage connections to external databases. Administrators only. */
public sealed interface ConnectionCommand extends Command {

  /**
   * A parsed {@code CREATE CONNECTION} statement, which registers an external database's tables in
   * the catalog. If the database is unreachable, previously registered tables stay in the catalog.
   * CREATE OR REPLACE saves even an unreachable connection that has no tables, so that users can
   * find it and see the error.
   *
   * @param settings connection settings as JSON
   */
  record CreateConnection(String name, String settings, boolean orReplace)
      implements ConnectionCommand {
    @Override
    public String kind() {
      return "CREATE CONNECTION";
    }
  }

  /** A parsed {@code DROP CONNECTION} statement. */
  record DropConnection(String name, boolean ifExists) implements ConnectionCommand {
    @Override
    public String kind() {
      return "DROP CONNECTION";
    }
  }

  /**
   * A parsed {@code TEST CONNECTION} statement, which reports the database's contents or the reason
   * it is unreachable, and changes nothing.
   */
  record TestConnection(String name) implements ConnectionCommand {
    @Override
    public String kind() {
      return "TEST CONNECTION";
    }
  }

  /** A parsed {@code SHOW CONNECTIONS} statement. */
  record ShowConnections() implements ConnectionCommand {
    @Override
    public String kind() {
      return "SHOW CONNECTIONS";
    }
  }
}
