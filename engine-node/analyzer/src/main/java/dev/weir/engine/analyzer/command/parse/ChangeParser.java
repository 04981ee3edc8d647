package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.DataCommand.With;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses DELETE and UPDATE, and the clauses that they share with INSERT and MERGE. Stateless. */
final class ChangeParser {
  private ChangeParser() {}

  /**
   * Parses a write statement that starts with a WITH clause.
   *
   * @return null if the clause belongs to a query
   */
  static @Nullable Command with(TokenCursor reader) {
    Token main = MainKeyword.of(reader.sql());
    if (Stream.of("INSERT", "UPDATE", "DELETE", "MERGE").noneMatch(main::isWord)) {
      return null;
    }
    SqlSlice clause =
        SqlSlice.readUntil(reader, "a WITH clause", token -> token.start() == main.start());
    With with = new With(clause, definedNames(clause));
    return switch (main.upper()) {
      case "INSERT" -> DataParser.insert(reader, with);
      case "UPDATE" -> update(reader, with);
      case "DELETE" -> delete(reader, with);
      default -> MergeParser.merge(reader, with);
    };
  }

  private static List<String> definedNames(SqlSlice clause) {
    List<Token> tokens = clause.outerTokens();
    List<String> names = new ArrayList<>();
    for (int i = 1; i < tokens.size(); i++) {
      Token before = tokens.get(i - 1);
      boolean first = i == 1 || (i == 2 && before.isWord("RECURSIVE"));
      if ((first || before.isSymbol(',')) && tokens.get(i).isName()) {
        names.add(tokens.get(i).value());
      }
    }
    return List.copyOf(names);
  }

  static Command delete(TokenCursor reader, @Nullable With with) {
    reader.expect("DELETE");
    reader.expect("FROM");
    TableIdentifier table = target(reader, with);
    String alias = alias(reader);
    SqlSlice using = reader.accept("USING") ? tables(reader) : null;
    return DataParser.returning(
        reader, alias, new DataCommand.Delete(table, alias, using, where(reader), with));
  }

  static Command update(TokenCursor reader, @Nullable With with) {
    reader.expect("UPDATE");
    TableIdentifier table = target(reader, with);
    String alias = alias(reader);
    reader.expect("SET");
    List<Assignment> assignments = assignments(reader);
    SqlSlice from = reader.accept("FROM") ? tables(reader) : null;
    return DataParser.returning(
        reader,
        alias,
        new DataCommand.Update(table, alias, assignments, from, where(reader), with));
  }

  /** Parses the name of the table whose rows are changed, which the WITH clause must not hide. */
  static TableIdentifier target(TokenCursor reader, @Nullable With with) {
    Token first = reader.peek();
    TableIdentifier table = NameParser.target(reader, "the name of the table");
    if (with != null
        && !table.hasNamespace()
        && with.names().stream().anyMatch(table.name()::equalsIgnoreCase)) {
      throw CommandParser.notSupported(
          reader,
          first,
          table.name() + " is defined by the WITH clause, and only a table can be modified",
          "Rename the WITH query, or write the table as namespace.table.");
    }
    return table;
  }

  static @Nullable String alias(TokenCursor reader) {
    if (reader.accept("AS")) {
      return reader.name("an alias");
    }
    Token token = reader.peek();
    boolean clause = Stream.of("WHERE", "SET", "USING", "RETURNING").anyMatch(token::isWord);
    return token.isName() && !clause ? reader.next().value() : null;
  }

  private static SqlSlice tables(TokenCursor reader) {
    return SqlSlice.readUntil(reader, "a table or a subquery", ClauseEnd.ofTables(token -> false));
  }

  /** Parses the assignments after SET. */
  static List<Assignment> assignments(TokenCursor reader) {
    List<Assignment> assignments = new ArrayList<>();
    do {
      if (reader.peek().isSymbol('(')) {
        assignments.addAll(rowAssignment(reader));
      } else {
        int offset = reader.peek().start();
        String column = column(reader);
        reader.expect('=');
        assignments.add(
            new Assignment(column, offset, expression(reader, ",", "WHERE", "FROM", "WHEN")));
      }
    } while (reader.accept(','));
    return List.copyOf(assignments);
  }

  private static String column(TokenCursor reader) {
    Token first = reader.peek();
    String column = reader.name("the name of a column");
    if (reader.peek().isSymbol('.')) {
      throw reader.error(
          first,
          "a column after SET cannot be qualified",
          "Write only the column's name: SET amount = ….");
    }
    return column;
  }

  /** Parses {@code (a, b) = (1, 2)}. */
  private static List<Assignment> rowAssignment(TokenCursor reader) {
    Token first = reader.peek();
    List<String> columns = reader.nameList("the name of a column");
    reader.expect('=');
    reader.accept("ROW");
    if (reader.peek().isSymbol('(') && DataParser.startsQuery(reader.peek(1))) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(1),
          "SET (a, b) = (SELECT …) is not supported",
          "Join the query with FROM, and write SET a = …, b = ….");
    }
    List<SqlSlice> values = row(reader);
    if (values.size() != columns.size()) {
      throw reader.error(
          first,
          values.size() + " values are given for " + columns.size() + " columns",
          "Give one value for each column.");
    }
    return IntStream.range(0, columns.size())
        .mapToObj(i -> new Assignment(columns.get(i), first.start(), values.get(i)))
        .toList();
  }

  /** Parses {@code (value, …)}. */
  static List<SqlSlice> row(TokenCursor reader) {
    reader.expect('(');
    List<SqlSlice> values = new ArrayList<>();
    do {
      values.add(expression(reader, ",", ")"));
    } while (reader.accept(',') && !reader.peek().isSymbol(')'));
    reader.expect(')');
    return List.copyOf(values);
  }

  /** Consumes an expression up to RETURNING or one of the given keywords and symbols. */
  static SqlSlice expression(TokenCursor reader, String... ends) {
    SqlSlice expression =
        SqlSlice.readUntil(
            reader,
            "an expression",
            new ClauseEnd(
                token ->
                    DataParser.isReturning(token)
                        || Stream.of(ends)
                            .anyMatch(
                                end ->
                                    end.length() == 1
                                        ? token.isSymbol(end.charAt(0))
                                        : token.isWord(end))));
    rejectExpansion(expression);
    return expression;
  }

  /**
   * Rejects {@code *} and {@code COLUMNS(…)} outside a subquery. In the select list of the
   * generated query they would expand to several columns and shift the values after them.
   */
  private static void rejectExpansion(SqlSlice expression) {
    TokenSpan tokens = expression.tokens();
    int star = tokens.find(i -> tokens.is(i, "*") && (i == 0 || tokens.is(i - 1, ".")));
    int end = tokens.startsQuery(0) ? 0 : tokens.size();
    for (int i = 0; i < end; i = tokens.startsQuery(i + 1) ? tokens.after(i) : i + 1) {
      Token token = tokens.get(i);
      if (i == star || (tokens.is(i, "COLUMNS", "(") && !tokens.is(i - 2, "(", "*"))) {
        throw expression
            .statement()
            .syntaxError(
                expression.offset() + token.start(),
                token.length(),
                token.text() + " stands for several columns, but a single value is expected",
                "Name the column.");
      }
    }
  }

  private static @Nullable SqlSlice where(TokenCursor reader) {
    return reader.accept("WHERE")
        ? SqlSlice.readUntil(reader, "a condition", DataParser::isReturning)
        : null;
  }
}
