package dev.weir.engine.analyzer.command;

/** Statements about connections to databases outside. Administrators only. */
public sealed interface ConnectionCommand extends Command {

  /**
   * CREATE CONNECTION. Brings the tables of the database into the catalog. When the database cannot
   * be reached, the catalog keeps the tables that it has; OR REPLACE then keeps a connection that
   * has none, too, so that people find it and see why.
   *
   * @param settings as JSON
   */
  record CreateConnection(String name, String settings, boolean orReplace)
      implements ConnectionCommand {
    @Override
    public String kind() {
      return "CREATE CONNECTION";
    }
  }

  /** DROP CONNECTION. */
  record DropConnection(String name, boolean ifExists) implements ConnectionCommand {
    @Override
    public String kind() {
      return "DROP CONNECTION";
    }
  }

  /** TEST CONNECTION. Says what the database has, or why it cannot be reached; changes nothing. */
  record TestConnection(String name) implements ConnectionCommand {
    @Override
    public String kind() {
      return "TEST CONNECTION";
    }
  }

  /** SHOW CONNECTIONS. */
  record ShowConnections() implements ConnectionCommand {
    @Override
    public String kind() {
      return "SHOW CONNECTIONS";
    }
  }
}
