package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.files.ObjectReference;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.DataCommand.Conflict;
import dev.weir.engine.analyzer.command.DataCommand.Mapping;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses INSERT, COPY and TRUNCATE. Stateless. */
final class DataParser {
  private static final Set<String> QUERY_KEYWORDS =
      Set.of(
          "SELECT",
          "VALUES",
          "FROM",
          "WITH",
          "TABLE",
          "PIVOT",
          "UNPIVOT",
          "PIVOT_WIDER",
          "PIVOT_LONGER");

  private DataParser() {}

  static Command insert(TokenCursor reader, DataCommand.@Nullable With with) {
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
    TableIdentifier table = NameParser.target(reader, "the name of the table");
    String alias = reader.accept("AS") ? reader.name("an alias") : null;
    Mapping mapping = byName(reader) ? Mapping.BY_NAME : Mapping.BY_POSITION;
    List<String> columns = List.of();
    if (reader.peek().isSymbol('(') && !startsQuery(reader.peek(1))) {
      columns = reader.nameList("the name of a column");
    }
    Token query = reader.peek();
    boolean defaults = query.isWord("DEFAULT") && reader.peek(1).isWord("VALUES");
    if (defaults && !columns.isEmpty()) {
      throw reader.error(
          query, "DEFAULT VALUES cannot have a column list", "Remove the column list.");
    }
    if (mapping == Mapping.BY_NAME && (defaults || query.isWord("VALUES") || !columns.isEmpty())) {
      throw reader.error(
          query,
          "INSERT … BY NAME takes the column names from a query, without a column list",
          "Write INSERT INTO t BY NAME SELECT 1 AS id, or remove BY NAME.");
    }
    if (!defaults && !query.isSymbol('(') && !startsQuery(query)) {
      throw reader.unexpected("VALUES or a query");
    }
    SqlSlice slice =
        SqlSlice.readUntil(
            reader,
            "VALUES or a query",
            token ->
                defaults
                    ? !token.isWord("DEFAULT") && !token.isWord("VALUES")
                    : isReturning(token) || isConflict(reader));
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
    return returning(
        reader,
        alias,
        new DataCommand.Insert(
            table,
            alias,
            columns,
            orReplace,
            slice,
            conflict,
            defaults ? Mapping.DEFAULT_VALUES : mapping,
            with));
  }

  /** Parses an optional BY NAME or BY POSITION. */
  static boolean byName(TokenCursor reader) {
    return reader.accept("BY") && reader.expectOneOf("NAME", "POSITION").equals("NAME");
  }

  /**
   * Returns whether ON CONFLICT follows, as opposed to a join condition on a table named
   * "conflict".
   */
  private static boolean isConflict(TokenCursor reader) {
    return reader.peek().isWord("ON")
        && reader.peek(1).isWord("CONFLICT")
        && !reader.peek(2).isSymbol('.');
  }

  /**
   * Parses {@code [(a, b)] DO NOTHING} or {@code [(a, b)] DO UPDATE SET a = …, b = … [WHERE …]}.
   */
  private static Conflict conflict(TokenCursor reader) {
    Token target = reader.peek();
    if (target.isWord("ON")) {
      throw CommandParser.notSupported(
          reader,
          target,
          "ON CONFLICT ON CONSTRAINT is not supported",
          "List the constraint's columns: ON CONFLICT (a, b).");
    }
    List<String> key = target.isSymbol('(') ? reader.nameList("the name of a column") : List.of();
    reader.expect("DO");
    if (reader.accept("NOTHING")) {
      return new Conflict(target.start(), key, List.of(), null);
    }
    reader.expect("UPDATE");
    reader.expect("SET");
    List<Assignment> assignments = ChangeParser.assignments(reader);
    SqlSlice where =
        reader.accept("WHERE")
            ? SqlSlice.readUntil(reader, "a condition", DataParser::isReturning)
            : null;
    return new Conflict(target.start(), key, assignments, where);
  }

  static boolean startsQuery(Token token) {
    return token.kind() == Kind.WORD && QUERY_KEYWORDS.contains(token.upper());
  }

  static boolean isReturning(Token token) {
    return token.isWord("RETURNING");
  }

  /**
   * Parses an optional RETURNING clause, whose list cannot add clauses to the query that it becomes
   * part of.
   */
  static DataCommand returning(TokenCursor reader, @Nullable String alias, DataCommand change) {
    if (!reader.accept("RETURNING")) {
      return change;
    }
    SqlSlice list =
        SqlSlice.readUntil(
            reader,
            "the values to return",
            ClauseEnd.ofTables(token -> token.isWord("FROM") || token.isWord("INTO")));
    return new DataCommand.Returning(change, alias == null ? change.table().name() : alias, list);
  }

  static Command copy(TokenCursor reader) {
    reader.expect("COPY");
    if (reader.accept('(')) {
      SqlSlice query = SqlSlice.readUntil(reader, "a query", token -> token.isSymbol(')'));
      reader.expect(')');
      return copyTo(reader, null, List.of(), query);
    }
    TableIdentifier table = NameParser.table(reader, "the name of the table");
    List<String> columns =
        reader.peek().isSymbol('(') ? reader.nameList("the name of a column") : List.of();
    if (reader.peek().isWord("TO")) {
      return copyTo(reader, table, columns, null);
    }
    reader.expect("FROM");
    List<String> files = new ArrayList<>();
    do {
      files.add(reader.string("the path of a file"));
    } while (reader.accept(','));
    return new DataCommand.Copy(table, columns, List.copyOf(files), options(reader));
  }

  private static Map<String, String> options(TokenCursor reader) {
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
    return options;
  }

  private static Command copyTo(
      TokenCursor reader,
      @Nullable TableIdentifier table,
      List<String> columns,
      @Nullable SqlSlice query) {
    reader.expect("TO");
    Token at = reader.next();
    ObjectReference file =
        at.kind() == Kind.STRING ? ObjectReference.find(at.value()).orElse(null) : null;
    if (file == null || file.connection() == null) {
      throw CommandParser.notSupported(
          reader,
          at,
          "COPY … TO a file outside a Bucket connection is not supported",
          "Write TO 'connection:NAME/PATH', or save the result of a query: ./weir sql \"SELECT …\" --format csv.");
    }
    return new ExportCommand(table, columns, query, file.connection(), file.key(), options(reader));
  }

  private static void option(TokenCursor reader, Map<String, String> options) {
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

  static Command truncate(TokenCursor reader) {
    reader.expect("TRUNCATE");
    reader.accept("TABLE");
    TableIdentifier table = NameParser.table(reader, "the name of the table");
    Token option = reader.peek();
    if (reader.accept("RESTART", "IDENTITY")) {
      throw CommandParser.notSupported(
          reader,
          option,
          "TRUNCATE … RESTART IDENTITY is not supported",
          "Run TRUNCATE, and then ALTER TABLE … ALTER COLUMN … RESTART WITH 1.");
    }
    return new DataCommand.Truncate(table);
  }
}
