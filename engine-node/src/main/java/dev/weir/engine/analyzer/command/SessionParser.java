package dev.weir.engine.analyzer.command;

import dev.weir.sql.Token;

/** Parses BEGIN, COMMIT, ROLLBACK, their synonyms, and DISCARD TEMP. Stateless. */
final class SessionParser {
  private SessionParser() {}

  static Command begin(TokenReader reader) {
    if (reader.next().isWord("START")) {
      reader.expect("TRANSACTION");
    } else {
      skipNoiseWord(reader);
    }
    Token mode = reader.peek();
    if (mode.isWord("ISOLATION") || (mode.isWord("READ") && reader.peek(1).isWord("ONLY"))) {
      throw CommandParser.notSupported(
          reader,
          mode,
          "transaction modes are not supported",
          "Use BEGIN without a mode. Every transaction can write, and its reads are repeatable.");
    }
    if (reader.accept("READ")) {
      reader.expect("WRITE");
    }
    return SessionCommand.BEGIN;
  }

  static Command end(TokenReader reader, SessionCommand command) {
    reader.next();
    skipNoiseWord(reader);
    if (reader.peek().isWord("TO")) {
      throw CommandParser.notSupported(
          reader, reader.peek(), "savepoints are not supported", CommandParser.NO_SAVEPOINTS);
    }
    return command;
  }

  static Command discard(TokenReader reader) {
    Token first = reader.next();
    if (!reader.accept("TEMP") && !reader.accept("TEMPORARY")) {
      throw CommandParser.notSupported(
          reader,
          first,
          "DISCARD is only supported as DISCARD TEMP",
          "DISCARD TEMP drops the session's temporary tables.");
    }
    return SessionCommand.DISCARD_TEMP;
  }

  private static void skipNoiseWord(TokenReader reader) {
    if (!reader.accept("TRANSACTION")) {
      reader.accept("WORK");
    }
  }
}
