package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.sql.TokenCursor;

/** Parses CREATE STREAM, ALTER STREAM and DROP STREAM. Stateless. */
final class StreamParser {
  private StreamParser() {}

  /** Returns whether the CREATE, ALTER or DROP statement at the cursor refers to a Stream. */
  static boolean isNext(TokenCursor reader) {
    int ahead = reader.peek(1).isWord("OR") && reader.peek(2).isWord("REPLACE") ? 3 : 1;
    return reader.peek(ahead).isWord("STREAM");
  }

  static Command createOrDrop(TokenCursor reader) {
    if (reader.accept("DROP", "STREAM")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      return new StreamCommand.DropStream(name(reader), ifExists, reader.accept("FORCE"));
    }
    reader.expect("CREATE");
    boolean orReplace = reader.accept("OR", "REPLACE");
    reader.expect("STREAM");
    String name = name(reader);
    reader.expect("AS");
    return new StreamCommand.CreateStream(name, reader.string("settings as JSON"), orReplace);
  }

  static Command alter(TokenCursor reader) {
    reader.expect("ALTER");
    reader.expect("STREAM");
    String name = name(reader);
    reader.expect("ADOPT");
    reader.expect("SLOT");
    return new StreamCommand.AdoptSlot(name);
  }

  private static String name(TokenCursor reader) {
    return reader.name("the name of a stream");
  }
}
