package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.ConstraintCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TableConstraint.Action;
import dev.weir.sql.TableConstraint.Kind;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses CHECK, UNIQUE and foreign key constraints, and the statements on indexes. Stateless. */
final class ConstraintParser {
  private ConstraintParser() {}

  /** Returns whether a table constraint starts this many tokens ahead. */
  static boolean isAhead(TokenCursor reader, int ahead) {
    Token first = reader.peek(ahead);
    Token second = reader.peek(ahead + 1);
    return (first.isWord("FOREIGN") && second.isWord("KEY"))
        || ((first.isWord("UNIQUE") || first.isWord("CHECK")) && second.isSymbol('('));
  }

  /** Parses a constraint with a column list of its own, and its optional name. */
  static TableConstraint ofTable(TokenCursor reader) {
    String name = reader.accept("CONSTRAINT") ? reader.name("the name of the constraint") : "";
    if (reader.accept("UNIQUE")) {
      return TableConstraint.of(name, Kind.UNIQUE, columns(reader));
    }
    return reader.accept("FOREIGN", "KEY")
        ? foreignKey(reader, name, columns(reader))
        : check(reader, name);
  }

  static boolean isColumnOption(Token token) {
    return token.isWord("CHECK") || token.isWord("UNIQUE") || token.isWord("REFERENCES");
  }

  /** Parses a constraint in the definition of a column. */
  static TableConstraint ofColumn(TokenCursor reader, String name, String column) {
    if (reader.accept("UNIQUE")) {
      return TableConstraint.of(name, Kind.UNIQUE, List.of(column));
    }
    return reader.peek().isWord("CHECK")
        ? check(reader, name)
        : foreignKey(reader, name, List.of(column));
  }

  private static TableConstraint check(TokenCursor reader, String name) {
    reader.expect("CHECK");
    reader.expect('(');
    String condition =
        SqlSlice.readUntil(reader, "a condition", token -> token.isSymbol(')')).text();
    reader.expect(')');
    return new TableConstraint(name, Kind.CHECK, List.of(), condition, null);
  }

  private static TableConstraint foreignKey(TokenCursor reader, String name, List<String> columns) {
    reader.expect("REFERENCES");
    TableIdentifier table = NameParser.table(reader, "the name of a table");
    List<String> targets = reader.peek().isSymbol('(') ? columns(reader) : List.of();
    Map<String, Action> actions = new HashMap<>();
    while (reader.accept("ON")) {
      actions.put(reader.expectOneOf("UPDATE", "DELETE"), action(reader));
    }
    // The time of the check is irrelevant, because a foreign key is never checked.
    if (reader.accept("DEFERRABLE") && reader.accept("INITIALLY")) {
      reader.expectOneOf("DEFERRED", "IMMEDIATE");
    }
    List<String> levels =
        Stream.concat(Stream.of(table.namespace().levels()), Stream.of(table.name())).toList();
    return new TableConstraint(
        name,
        Kind.FOREIGN_KEY,
        columns,
        "",
        new TableConstraint.Reference(
            levels,
            targets,
            actions.getOrDefault("UPDATE", Action.NO_ACTION),
            actions.getOrDefault("DELETE", Action.NO_ACTION)));
  }

  private static Action action(TokenCursor reader) {
    if (reader.peek().isWord("CASCADE") || reader.peek().isWord("SET")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "a foreign key is only informational, so it cannot have the action CASCADE, SET NULL or SET DEFAULT",
          "Remove the action, and change the referencing rows with DELETE or UPDATE in the same transaction.");
    }
    if (reader.accept("NO", "ACTION")) {
      return Action.NO_ACTION;
    }
    if (reader.accept("RESTRICT")) {
      return Action.RESTRICT;
    }
    throw reader.unexpected("NO ACTION or RESTRICT");
  }

  /** Parses the rest of a statement that starts with {@code CREATE [UNIQUE] INDEX}. */
  static Command createIndex(TokenCursor reader, Kind kind) {
    reader.accept("CONCURRENTLY");
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    String name = reader.peek().isWord("ON") ? "" : reader.name("the name of the index");
    reader.expect("ON");
    TableIdentifier table = NameParser.table(reader, "the name of the table");
    if (reader.accept("USING")) {
      reader.name("an index method");
    }
    List<String> columns = new ArrayList<>();
    reader.expect('(');
    do {
      columns.add(indexColumn(reader));
    } while (reader.accept(','));
    reader.expect(')');
    if (!reader.atEnd()) {
      throw unsupportedIndex(reader);
    }
    return new ConstraintCommand.AddConstraint(
        table, TableConstraint.of(name, kind, columns), ifNotExists);
  }

  /** Parses a column and its sort order, on which uniqueness does not depend. */
  private static String indexColumn(TokenCursor reader) {
    if (!reader.peek().isName() || reader.peek(1).isSymbol('(')) {
      throw unsupportedIndex(reader);
    }
    String column = reader.name("the name of a column");
    if (!reader.accept("ASC")) {
      reader.accept("DESC");
    }
    if (reader.accept("NULLS")) {
      reader.expectOneOf("FIRST", "LAST");
    }
    return column;
  }

  private static WeirException unsupportedIndex(TokenCursor reader) {
    return CommandParser.notSupported(
        reader,
        reader.peek(),
        "an index can have only a list of columns",
        "Remove expressions and clauses such as WHERE and INCLUDE, or omit the index.");
  }

  /** Parses the rest of a statement that starts with {@code DROP INDEX}. */
  static Command dropIndex(TokenCursor reader) {
    reader.accept("CONCURRENTLY");
    boolean ifExists = reader.accept("IF", "EXISTS");
    TableIdentifier name = NameParser.table(reader, "the name of the index");
    skipDependents(reader);
    return new ConstraintCommand.DropIndex(name, ifExists);
  }

  /** Parses the rest of a change that starts with {@code DROP CONSTRAINT}. */
  static TableCommand dropConstraint(TokenCursor reader, TableIdentifier table) {
    boolean ifExists = reader.accept("IF", "EXISTS");
    String name = reader.name("the name of the constraint");
    skipDependents(reader);
    return new ConstraintCommand.DropConstraint(table, name, ifExists);
  }

  /** No object depends on a constraint, so both keywords have the same effect. */
  private static void skipDependents(TokenCursor reader) {
    if (!reader.accept("CASCADE")) {
      reader.accept("RESTRICT");
    }
  }

  private static List<String> columns(TokenCursor reader) {
    return reader.nameList("the name of a column");
  }
}
