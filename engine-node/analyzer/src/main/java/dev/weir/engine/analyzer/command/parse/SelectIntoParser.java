package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses {@code SELECT … INTO table}, which is another spelling of CREATE TABLE AS. Stateless. */
final class SelectIntoParser {
  private SelectIntoParser() {}

  static boolean isNext(TokenCursor reader) {
    return (reader.peek().isWord("SELECT") || reader.peek().isWord("WITH"))
        && Dialect.mentions(reader.sql(), "into")
        && MainKeyword.of(reader.sql()).isWord("INTO");
  }

  static Command parse(TokenCursor reader) {
    Token into = MainKeyword.of(reader.sql());
    TokenCursor clause = reader.fork(0);
    while (clause.previous().end() < into.end()) {
      clause.next();
    }
    boolean temporary = SessionParser.acceptTemporary(clause);
    clause.accept("TABLE");
    if (clause.peek().isWord("FROM")) {
      throw clause.unexpected("the name of the table");
    }
    TableIdentifier name =
        temporary
            ? SessionParser.temporaryName(clause)
            : NameParser.table(clause, "the name of the table");
    SqlSlice query =
        SqlSlice.readToEnd(reader, "a query").withBlanks(into.start(), clause.previous().end());
    return new TableCommand.CreateTableAs(
        name, false, false, new CreateParser.Clauses().get(), query, true);
  }
}
