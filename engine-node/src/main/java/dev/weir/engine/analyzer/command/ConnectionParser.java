package dev.weir.engine.analyzer.command;

/** Parses statements about connections. Stateless. */
final class ConnectionParser {
  private ConnectionParser() {}

  /** Returns whether the CREATE or DROP statement at the cursor refers to a connection. */
  static boolean isNext(TokenReader reader) {
    int ahead = reader.peek(1).isWord("OR") && reader.peek(2).isWord("REPLACE") ? 3 : 1;
    return reader.peek(ahead).isWord("CONNECTION");
  }

  static Command createOrDrop(TokenReader reader) {
    if (reader.accept("DROP", "CONNECTION")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      return new ConnectionCommand.DropConnection(name(reader), ifExists);
    }
    reader.expect("CREATE");
    boolean orReplace = reader.accept("OR", "REPLACE");
    reader.expect("CONNECTION");
    String name = name(reader);
    reader.expect("AS");
    return new ConnectionCommand.CreateConnection(
        name, reader.string("settings as JSON"), orReplace);
  }

  static Command test(TokenReader reader) {
    reader.expect("TEST");
    reader.expect("CONNECTION");
    return new ConnectionCommand.TestConnection(name(reader));
  }

  private static String name(TokenReader reader) {
    return reader.name("the name of a connection");
  }
}
