package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.SequenceCommand;
import dev.weir.sql.SequenceOptions;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses the statements about sequences. Stateless. */
final class SequenceParser {
  private static final int NAME_LENGTH_MAX = 200;
  private static final List<String> MODIFIERS = List.of("TEMP", "TEMPORARY", "UNLOGGED");

  private SequenceParser() {}

  static boolean isNext(TokenCursor reader) {
    if (!reader.peek().isWordIn(List.of("CREATE", "ALTER", "DROP", "SHOW"))) {
      return false;
    }
    int at = reader.peek(1).isWord("OR") ? 3 : 1;
    return reader
        .peek(reader.peek(at).isWordIn(MODIFIERS) ? at + 1 : at)
        .isWordIn(List.of("SEQUENCE", "SEQUENCES"));
  }

  static Command parse(TokenCursor reader) {
    return switch (reader.next().upper()) {
      case "CREATE" -> create(reader);
      case "ALTER" -> alter(reader);
      case "DROP" -> drop(reader);
      default -> show(reader);
    };
  }

  private static Command create(TokenCursor reader) {
    boolean orReplace = reader.accept("OR", "REPLACE");
    if (reader.peek().isWordIn(MODIFIERS)) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "a sequence cannot be " + reader.peek().upper(),
          "Create a permanent sequence.");
    }
    reader.expect("SEQUENCE");
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    TableIdentifier name = storedName(reader);
    if (orReplace && ifNotExists) {
      throw reader.error(reader.previous(), "OR REPLACE contradicts IF NOT EXISTS", "Remove one.");
    }
    SequenceOptions options = SequenceOptions.read(reader);
    reader.accept("OWNED", "BY", "NONE");
    refuseOwner(reader);
    return new SequenceCommand.CreateSequence(name, ifNotExists, orReplace, options);
  }

  private static Command alter(TokenCursor reader) {
    reader.expect("SEQUENCE");
    boolean ifExists = reader.accept("IF", "EXISTS");
    TableIdentifier name = storedName(reader);
    if (reader.accept("OWNED", "BY")) {
      List<String> levels = new ArrayList<>(reader.levels("a table and its column"));
      String column = levels.removeLast();
      if (levels.isEmpty()) {
        throw reader.error(
            reader.previous(),
            "OWNED BY needs a table and a column",
            "Write OWNED BY table.column.");
      }
      return new SequenceCommand.OwnSequence(
          name, ifExists, TableIdentifier.of(levels.toArray(String[]::new)), column);
    }
    if (!reader.accept("RESTART")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "ALTER SEQUENCE supports only RESTART and OWNED BY",
          "Change other options with CREATE OR REPLACE SEQUENCE … START WITH n.");
    }
    boolean given = reader.accept("WITH") || !reader.atEnd();
    return new SequenceCommand.RestartSequence(
        name, ifExists, given ? SequenceOptions.readInteger(reader) : null);
  }

  private static void refuseOwner(TokenCursor reader) {
    if (reader.peek().isWord("OWNED")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "CREATE SEQUENCE does not support OWNED BY",
          "Omit it and drop the sequence after its table, or declare a SERIAL column.");
    }
  }

  private static Command drop(TokenCursor reader) {
    reader.expect("SEQUENCE");
    boolean ifExists = reader.accept("IF", "EXISTS");
    List<TableIdentifier> names = new ArrayList<>();
    do {
      names.add(storedName(reader));
    } while (reader.accept(','));
    return new SequenceCommand.DropSequence(
        List.copyOf(names), ifExists, !reader.accept("RESTRICT") && reader.accept("CASCADE"));
  }

  private static Command show(TokenCursor reader) {
    if (reader.expectOneOf("SEQUENCE", "SEQUENCES").equals("SEQUENCE")) {
      return new SequenceCommand.ShowSequence(storedName(reader));
    }
    return new SequenceCommand.ShowSequences(
        reader.accept("IN") || reader.accept("FROM") ? NameParser.namespace(reader) : null,
        reader.accept("LIKE") ? reader.string("a pattern") : "%");
  }

  /** Returns whether SEQUENCE and a name are next, rather than a table named like the keyword. */
  static boolean isGrantObject(TokenCursor reader) {
    return reader.peek().isWord("SEQUENCE")
        && reader.peek(1).isName()
        && !reader.peek(1).isWordIn(List.of("TO", "FROM"));
  }

  private static TableIdentifier storedName(TokenCursor reader) {
    return TableIdentifier.of(storedLevels(reader).toArray(String[]::new));
  }

  /** Consumes a sequence's name, and returns the name of the view that stores it. */
  static List<String> storedLevels(TokenCursor reader) {
    List<String> levels = new ArrayList<>(reader.levels("the name of a sequence"));
    String name = levels.removeLast();
    if (name.length() > NAME_LENGTH_MAX || !MacroNames.shown(name).equals(name)) {
      throw CommandParser.notSupported(
          reader,
          reader.previous(),
          "the name of the sequence is too long or reserved",
          "Use up to " + NAME_LENGTH_MAX + " characters, without __weir_.");
    }
    levels.add(MacroNames.storedSequence(name));
    return List.copyOf(levels);
  }
}
