package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses CREATE TYPE, DROP TYPE and the names of enum types. Stateless. */
final class EnumTypeParser {
  private EnumTypeParser() {}

  static Command create(TokenCursor reader, boolean orReplace) {
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    TableIdentifier name = storedName(reader);
    reader.expect("AS");
    Token first = reader.peek();
    LogicalType type = first.isWord("ENUM") ? LogicalType.declared(reader.type()) : null;
    if (type == null) {
      throw CommandParser.notSupported(
          reader,
          first,
          "only enum types can be created",
          "Write CREATE TYPE name AS ENUM ('a', 'b').");
    }
    return new MacroCommand.CreateType(name, ifNotExists, orReplace, type);
  }

  static Command drop(TokenCursor reader) {
    boolean ifExists = reader.accept("IF", "EXISTS");
    TableIdentifier name = storedName(reader);
    boolean cascade = !reader.accept("RESTRICT") && reader.accept("CASCADE");
    return new MacroCommand.DropMacro(
        new TableCommand.DropRelation(
            List.of(name),
            true,
            ifExists,
            cascade ? TableCommand.Dependents.CASCADE : TableCommand.Dependents.RESTRICT,
            false));
  }

  /** Returns whether TYPE and a name are next, rather than a table named like the keyword. */
  static boolean isGrantObject(TokenCursor reader) {
    return reader.peek().isWord("TYPE")
        && reader.peek(1).isName()
        && !reader.peek(1).isWordIn(List.of("TO", "FROM"));
  }

  private static TableIdentifier storedName(TokenCursor reader) {
    return TableIdentifier.of(storedLevels(reader).toArray(String[]::new));
  }

  /** Consumes a type's name, and returns the name of the view that stores it. */
  static List<String> storedLevels(TokenCursor reader) {
    Token first = reader.peek();
    List<String> levels = new ArrayList<>(reader.levels("the name of a type"));
    String name = levels.removeLast();
    if (!EnumTypes.isFreeName(name)) {
      throw CommandParser.notSupported(
          reader,
          first,
          "an enum type cannot be named " + name,
          "Use up to 200 ASCII letters, digits and underscores, starting with a letter."
              + " The names of built-in types and the prefixes weir_ and pg_ are reserved.");
    }
    levels.add(MacroNames.storedType(name));
    return List.copyOf(levels);
  }
}
