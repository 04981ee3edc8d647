package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses RESTORE TABLE, UNDROP TABLE and PURGE TABLE. Stateless. */
final class RecoveryParser {
  private RecoveryParser() {}

  static Command undropOrPurge(TokenCursor reader) {
    boolean undrop = reader.expectOneOf("UNDROP", "PURGE").equals("UNDROP");
    reader.expect("TABLE");
    TableIdentifier table = NameParser.table(reader, "the name of the dropped table");
    return undrop ? new MaintenanceCommand.Undrop(table) : new MaintenanceCommand.Purge(table);
  }

  /** Accepts {@code TO VERSION n}, {@code TO VERSION AS OF n} and {@code TO AS OF VERSION n}. */
  static Command restore(TokenCursor reader) {
    reader.expect("RESTORE");
    reader.accept("TABLE");
    TableIdentifier table = NameParser.table(reader, "the name of the table");
    reader.accept("TO");
    if (reader.accept("AT")) {
      reader.expect('(');
      boolean byTime = reader.expectOneOf("VERSION", "SNAPSHOT", "TIMESTAMP").equals("TIMESTAMP");
      reader.expect('=');
      reader.expect('>');
      Command restore = target(reader, table, byTime);
      reader.expect(')');
      return restore;
    }
    reader.accept("AS", "OF");
    boolean byTime = reader.peek().kind() == Token.Kind.STRING;
    if (!byTime && reader.peek().kind() != Token.Kind.NUMBER) {
      byTime = reader.expectOneOf("VERSION", "SNAPSHOT", "TIMESTAMP").equals("TIMESTAMP");
      reader.accept("AS", "OF");
    }
    return target(reader, table, byTime);
  }

  private static Command target(TokenCursor reader, TableIdentifier table, boolean byTime) {
    return new MaintenanceCommand.Restore(table, byTime, snapshot(reader, byTime));
  }

  /**
   * Parses a snapshot ID, the quoted name of a tag or branch or, if {@code byTime}, a timestamp.
   */
  static String snapshot(TokenCursor reader, boolean byTime) {
    if (byTime) {
      if (!reader.accept("TIMESTAMP")) {
        reader.accept("TIMESTAMPTZ");
      }
      return reader.string("a timestamp");
    }
    Token id = reader.peek();
    if (id.kind() != Token.Kind.NUMBER && id.kind() != Token.Kind.STRING) {
      throw reader.unexpected("a snapshot ID from SHOW SNAPSHOTS, or a tag in single quotes");
    }
    return reader.next().value();
  }
}
