package dev.weir.engine.analyzer.command;

import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.DataCommand.Conflict;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses INSERT, COPY, DELETE, UPDATE and TRUNCATE. Stateless. */
final class DataParser {
  private static final Set<String> QUERY_KEYWORDS =
      Set.of("SELECT", "VALUES", "FROM", "WITH", "TABLE", "PIVOT", "UNPIVOT");

  private DataParser() {}

  static Command insert(TokenReader reader) {
    reader.expect("INSERT");
    boolean orReplace = reader.accept("OR", "REPLACE");
    boolean orIgnore = reader.accept("OR", "IGNORE");
    if (reader.peek().isWord("OR")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "INSERT OR … supports only REPLACE and IGNORE",
          "Use INSERT OR REPLACE INTO, or add an ON CONFLICT clause after the rows.");
    }
    reader.expect("INTO");
    TableIdentifier table = reader.tableName("the name of the table");
    String alias = reader.accept("AS") ? reader.name("an alias") : null;
    List<String> columns = List.of();
    if (reader.peek().isSymbol('(') && !startsQuery(reader.peek(1))) {
      columns = reader.nameList("the name of a column");
    }
    Token query = reader.peek();
    if (!query.isSymbol('(') && !startsQuery(query)) {
      throw reader.unexpected("VALUES or a query");
    }
    SqlSlice slice =
        reader.sliceUntil("VALUES or a query", token -> isReturning(token) || isConflict(reader));
    Conflict conflict = orIgnore ? new Conflict(query.start(), List.of(), List.of(), null) : null;
    Token on = reader.peek();
    if (reader.accept("ON", "CONFLICT")) {
      if (orReplace || orIgnore) {
        throw reader.error(
            on,
            "ON CONFLICT cannot be combined with OR REPLACE or OR IGNORE",
            "Remove either ON CONFLICT or the OR REPLACE or OR IGNORE modifier.");
      }
      conflict = conflict(reader);
    }
    rejectReturning(reader);
    return new DataCommand.Insert(table, alias, columns, orReplace, slice, conflict);
  }

  /**
   * Returns whether ON CONFLICT follows, as opposed to a join condition on a table named
   * "conflict".
   */
  private static boolean isConflict(TokenReader reader) {
    return reader.peek().isWord("ON")
        && reader.peek(1).isWord("CONFLICT")
        && !reader.peek(2).isSymbol('.');
  }

  /**
   * Parses {@code [(a, b)] DO NOTHING} or {@code [(a, b)] DO UPDATE SET a = …, b = … [WHERE …]}.
   */
  private static Conflict conflict(TokenReader reader) {
    Token target = reader.peek();
    if (target.isWord("ON")) {
      throw CommandParser.notSupported(
          reader,
          target,
          "ON CONFLICT ON CONSTRAINT is not supported",
          "List the primary key columns: ON CONFLICT (a, b).");
    }
    List<String> key = target.isSymbol('(') ? reader.nameList("the name of a column") : List.of();
    reader.expect("DO");
    if (reader.accept("NOTHING")) {
      return new Conflict(target.start(), key, List.of(), null);
    }
    reader.expect("UPDATE");
    reader.expect("SET");
    List<Assignment> assignments = assignments(reader);
    SqlSlice where =
        reader.accept("WHERE") ? reader.sliceUntil("a condition", DataParser::isReturning) : null;
    return new Conflict(target.start(), key, assignments, where);
  }

  private static boolean startsQuery(Token token) {
    return token.kind() == Kind.WORD && QUERY_KEYWORDS.contains(TokenReader.upper(token.value()));
  }

  private static boolean isReturning(Token token) {
    return token.isWord("RETURNING");
  }

  private static void rejectReturning(TokenReader reader) {
    if (reader.peek().isWord("RETURNING")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "RETURNING is not supported",
          "Query the rows with a separate SELECT.");
    }
  }

  static Command copy(TokenReader reader) {
    reader.expect("COPY");
    Token first = reader.peek();
    if (first.isSymbol('(')) {
      throw copyTo(reader, first);
    }
    TableIdentifier table = reader.tableName("the name of the table");
    List<String> columns =
        reader.peek().isSymbol('(') ? reader.nameList("the name of a column") : List.of();
    if (reader.peek().isWord("TO")) {
      throw copyTo(reader, reader.peek());
    }
    reader.expect("FROM");
    List<String> files = new ArrayList<>();
    do {
      files.add(reader.string("the path of a file"));
    } while (reader.accept(','));
    Map<String, String> options = new LinkedHashMap<>();
    boolean with = reader.accept("WITH");
    if (reader.accept('(')) {
      do {
        option(reader, options);
      } while (reader.accept(','));
      reader.expect(')');
    } else if (with) {
      throw reader.unexpected("options in parentheses");
    }
    return new DataCommand.Copy(table, columns, List.copyOf(files), options);
  }

  private static RuntimeException copyTo(TokenReader reader, Token at) {
    return CommandParser.notSupported(
        reader,
        at,
        "COPY … TO a file is not supported",
        "Run a SELECT and save its result: ./weir sql \"SELECT …\" --format csv.");
  }

  private static void option(TokenReader reader, Map<String, String> options) {
    Token at = reader.peek();
    String name = reader.name("the name of an option").toLowerCase(Locale.ROOT);
    reader.accept('=');
    Token value = reader.peek();
    String text = "true";
    if (value.kind() == Kind.STRING || value.kind() == Kind.NUMBER || value.isName()) {
      text = reader.optionValue();
    }
    if (options.put(name, text) != null) {
      throw reader.error(at, "the option " + name + " is specified twice", null);
    }
  }

  static Command delete(TokenReader reader) {
    reader.expect("DELETE");
    reader.expect("FROM");
    TableIdentifier table = reader.tableName("the name of the table");
    String alias = alias(reader);
    rejectUsing(reader);
    return new DataCommand.Delete(table, alias, where(reader));
  }

  static Command update(TokenReader reader) {
    reader.expect("UPDATE");
    TableIdentifier table = reader.tableName("the name of the table");
    String alias = alias(reader);
    reader.expect("SET");
    List<Assignment> assignments = assignments(reader);
    if (reader.peek().isWord("FROM")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "UPDATE … FROM is not supported",
          "Use a subquery: SET a = (SELECT … WHERE …).");
    }
    return new DataCommand.Update(table, alias, assignments, where(reader));
  }

  private static List<Assignment> assignments(TokenReader reader) {
    List<Assignment> assignments = new ArrayList<>();
    do {
      assignments.add(assignment(reader));
    } while (reader.accept(','));
    return List.copyOf(assignments);
  }

  private static Assignment assignment(TokenReader reader) {
    Token first = reader.peek();
    if (first.isSymbol('(')) {
      throw CommandParser.notSupported(
          reader, first, "SET (a, b) = … is not supported", "Write SET a = …, b = ….");
    }
    String column = reader.name("the name of a column");
    reader.expect('=');
    if (reader.peek().isWord("DEFAULT")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "column defaults are not supported",
          "Specify NULL or a value instead of DEFAULT.");
    }
    SqlSlice value =
        reader.sliceUntil(
            "a value",
            token ->
                token.isSymbol(',')
                    || token.isWord("WHERE")
                    || token.isWord("FROM")
                    || token.isWord("RETURNING"));
    return new Assignment(column, first.start(), value);
  }

  private static @Nullable String alias(TokenReader reader) {
    if (reader.accept("AS")) {
      return reader.name("an alias");
    }
    Token token = reader.peek();
    boolean clause =
        token.isWord("WHERE")
            || token.isWord("SET")
            || token.isWord("USING")
            || token.isWord("RETURNING");
    return token.isName() && !clause ? reader.next().value() : null;
  }

  private static void rejectUsing(TokenReader reader) {
    if (reader.peek().isWord("USING")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "DELETE … USING is not supported",
          "Use a subquery: WHERE id IN (SELECT …).");
    }
  }

  private static @Nullable SqlSlice where(TokenReader reader) {
    SqlSlice where = null;
    if (reader.accept("WHERE")) {
      where = reader.sliceUntil("a condition", DataParser::isReturning);
    }
    rejectReturning(reader);
    return where;
  }

  static Command truncate(TokenReader reader) {
    reader.expect("TRUNCATE");
    reader.accept("TABLE");
    return new DataCommand.Truncate(reader.tableName("the name of the table"));
  }
}
