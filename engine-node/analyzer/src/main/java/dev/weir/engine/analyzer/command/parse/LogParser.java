package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.LogCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses SHOW BACKLOG, SHOW CHANNELS and DISCARD RECORD. Stateless. */
final class LogParser {
  private LogParser() {}

  static boolean isNext(TokenCursor reader) {
    Token subject = reader.peek(1);
    return reader.peek().isWord("SHOW")
        ? subject.isWord("BACKLOG") || subject.isWord("CHANNELS")
        : reader.peek().isWord("DISCARD") && subject.isWord("RECORD");
  }

  static LogCommand parse(TokenCursor reader) {
    if (reader.accept("SHOW", "BACKLOG")) {
      return new LogCommand.ShowBacklog(table(reader));
    }
    if (reader.accept("SHOW", "CHANNELS")) {
      return new LogCommand.ShowChannels(table(reader));
    }
    reader.expect("DISCARD");
    reader.expect("RECORD");
    Token sequence = reader.next();
    if (!sequence.value().matches("[0-9]{1,18}")) {
      throw reader.error(
          sequence,
          "expected the number of a record",
          "SHOW BACKLOG FROM table reports it as next_record.");
    }
    return new LogCommand.DiscardRecord(table(reader), Long.parseLong(sequence.value()));
  }

  private static TableIdentifier table(TokenCursor reader) {
    reader.expectOneOf("FROM", "IN");
    return NameParser.table(reader, "the name of a table");
  }
}
