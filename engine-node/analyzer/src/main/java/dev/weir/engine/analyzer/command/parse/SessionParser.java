package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Parses BEGIN, COMMIT, ROLLBACK, their synonyms, DISCARD TEMP, and the TEMP parts of CREATE TABLE.
 * Stateless.
 */
final class SessionParser {
  private SessionParser() {}

  static Command begin(TokenCursor reader) {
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

  static Command end(TokenCursor reader, SessionCommand command) {
    reader.next();
    skipNoiseWord(reader);
    if (reader.peek().isWord("TO")) {
      throw CommandParser.notSupported(
          reader, reader.peek(), "savepoints are not supported", CommandParser.NO_SAVEPOINTS);
    }
    return command;
  }

  static Command discard(TokenCursor reader) {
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

  /** Consumes {@code [LOCAL] TEMP[ORARY] TABLE} or {@code VIEW} if it is next. */
  static boolean acceptTemporaryTable(TokenCursor reader) {
    Token first = reader.peek();
    if (!acceptTemporary(reader)) {
      return false;
    }
    if (!reader.accept("TABLE") && !reader.accept("VIEW")) {
      throw CommandParser.notSupported(
          reader,
          first,
          "only tables and views can be temporary",
          "Use CREATE TEMP TABLE … AS, or a WITH clause.");
    }
    return true;
  }

  /** Consumes {@code [LOCAL] TEMP[ORARY]} if it is next and not the start of a dotted name. */
  static boolean acceptTemporary(TokenCursor reader) {
    return !reader.peek(1).isSymbol('.')
        && (reader.accept("TEMP")
            || reader.accept("TEMPORARY")
            || reader.accept("LOCAL", "TEMP")
            || reader.accept("LOCAL", "TEMPORARY"));
  }

  /** Consumes {@code ON COMMIT PRESERVE ROWS}, which describes every temporary table. */
  static void acceptOnCommit(TokenCursor reader) {
    Token first = reader.peek();
    if (reader.accept("ON", "COMMIT") && !reader.accept("PRESERVE", "ROWS")) {
      throw CommandParser.notSupported(
          reader,
          first,
          "ON COMMIT is only supported as ON COMMIT PRESERVE ROWS",
          "Run DROP TABLE or TRUNCATE before COMMIT.");
    }
  }

  /** Parses the name of a new temporary table and qualifies it. */
  static TableIdentifier temporaryName(TokenCursor reader) {
    Token first = reader.peek();
    TableIdentifier name = NameParser.table(reader, "the name of the table");
    if (name.hasNamespace() && !Scopes.isTemporary(List.of(name.namespace().levels()))) {
      throw CommandParser.notSupported(
          reader,
          first,
          "a temporary table cannot be created in the namespace " + name.namespace(),
          "Omit the namespace. Temporary tables are in " + Scopes.TEMPORARY + ".");
    }
    return TableIdentifier.of(Scopes.TEMPORARY, name.name());
  }

  private static void skipNoiseWord(TokenCursor reader) {
    if (!reader.accept("TRANSACTION")) {
      reader.accept("WORK");
    }
  }
}
