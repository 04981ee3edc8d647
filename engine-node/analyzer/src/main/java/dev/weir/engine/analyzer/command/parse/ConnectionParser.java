package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.ConnectionCommand.CredentialSource;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;

/** Parses statements about connections. Stateless. */
final class ConnectionParser {
  private ConnectionParser() {}

  /** Returns whether the CREATE or DROP statement at the cursor refers to a connection. */
  static boolean isNext(TokenCursor reader) {
    int ahead = reader.peek(1).isWord("OR") && reader.peek(2).isWord("REPLACE") ? 3 : 1;
    return reader.peek(ahead).isWord("CONNECTION");
  }

  static Command createOrDrop(TokenCursor reader) {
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
        name, reader.string("settings as JSON"), orReplace, credentials(reader));
  }

  static Command test(TokenCursor reader) {
    reader.expect("TEST");
    reader.expect("CONNECTION");
    String name = name(reader);
    return reader.accept("AS")
        ? new ConnectionCommand.TestConnection(
            name, reader.string("settings as JSON"), credentials(reader))
        : new ConnectionCommand.TestConnection(name, null, CredentialSource.NONE);
  }

  /** Parses the optional {@code CREDENTIALS (?[, ?])} or {@code KEEP CREDENTIALS}. */
  private static CredentialSource credentials(TokenCursor reader) {
    if (reader.accept("KEEP", "CREDENTIALS")) {
      return CredentialSource.STORED;
    }
    if (!reader.accept("CREDENTIALS")) {
      return CredentialSource.NONE;
    }
    reader.expect('(');
    placeholder(reader);
    if (reader.accept(',')) {
      placeholder(reader);
    }
    reader.expect(')');
    return CredentialSource.PARAMETERS;
  }

  private static void placeholder(TokenCursor reader) {
    Token token = reader.next();
    if (token.kind() != Token.Kind.PARAMETER || !token.value().equals("?")) {
      throw reader.error(
          token,
          "credentials must be parameters, because the text of a statement is recorded",
          "Write CREDENTIALS (?, ?), and pass the user name and the password as parameters."
              + " A catalog or bucket takes CREDENTIALS (?) with a JSON object.");
    }
  }

  private static String name(TokenCursor reader) {
    return reader.name("the name of a connection");
  }
}
