package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses {@code SHOW REJECTED ROWS FROM table [LIMIT n] [OFFSET n]}. Stateless. */
final class RejectedRowsParser {
  /** Maximum number of rows in one result, which the gateway holds in memory. */
  private static final int LIMIT_MAX = 1_000;

  private RejectedRowsParser() {}

  /** Parses the statement after {@code SHOW REJECTED}. */
  static ShowCommand parse(TokenCursor reader) {
    reader.expect("ROWS");
    reader.expectOneOf("FROM", "IN");
    TableIdentifier table = NameParser.table(reader, "the name of a table");
    int limit = reader.accept("LIMIT") ? number(reader, LIMIT_MAX) : LIMIT_MAX;
    int offset = reader.accept("OFFSET") ? number(reader, Integer.MAX_VALUE) : 0;
    return new ShowCommand.ShowRejectedRows(table, limit, offset);
  }

  private static int number(TokenCursor reader, int max) {
    Token number = reader.next();
    if (!number.text().matches("[0-9]{1,10}") || Long.parseLong(number.text()) > max) {
      throw reader.error(
          number,
          "expected a number of rows from 0 to " + max,
          "Read more than " + LIMIT_MAX + " rows in several statements, with OFFSET.");
    }
    return Integer.parseInt(number.text());
  }
}
