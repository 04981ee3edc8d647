package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses CREATE MACRO and the names of macros. Stateless. */
final class MacroParser {
  private static final List<String> KEYWORDS = List.of("MACRO", "FUNCTION");

  private MacroParser() {}

  static boolean acceptKeyword(TokenCursor reader) {
    return KEYWORDS.stream().anyMatch(reader::accept);
  }

  /** Returns whether a keyword and a name are next, rather than a table named like the keyword. */
  static boolean isGrantObject(TokenCursor reader) {
    return reader.peek().isWordIn(KEYWORDS)
        && reader.peek(1).isName()
        && !reader.peek(1).isWordIn(List.of("TO", "FROM"));
  }

  static Command create(TokenCursor reader, boolean orReplace) {
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    Token first = reader.peek();
    TableIdentifier name = storedName(reader);
    String shown = MacroNames.shown(name.name());
    if (!FunctionPolicy.standard().isFreeForMacro(shown)) {
      throw reserved(reader, first, shown);
    }
    MacroSignature signature = MacroSignature.read(reader);
    if (reader.previous().isSymbol(')')) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "only SQL macros are supported, without RETURNS or LANGUAGE",
          "Write CREATE MACRO name(a, b) AS expression, or AS TABLE query.");
    }
    SqlSlice body = SqlSlice.readToEnd(reader, signature.table() ? "a query" : "an expression");
    return new MacroCommand.CreateMacro(name, ifNotExists, orReplace, signature, body);
  }

  /** Consumes a macro's name, and returns the name of the view that stores it. */
  static TableIdentifier storedName(TokenCursor reader) {
    return TableIdentifier.of(storedLevels(reader).toArray(String[]::new));
  }

  static List<String> storedLevels(TokenCursor reader) {
    List<String> levels = new ArrayList<>(reader.levels("the name of a macro"));
    String name = levels.removeLast();
    String stored = MacroNames.stored(name);
    // Such a name would denote a type or a sequence.
    if (!MacroNames.shown(stored).equals(name.toLowerCase(Locale.ROOT))) {
      throw reserved(reader, reader.previous(), name);
    }
    levels.add(stored);
    return List.copyOf(levels);
  }

  private static WeirException reserved(TokenCursor reader, Token at, String name) {
    return CommandParser.notSupported(
        reader,
        at,
        "a macro cannot be named " + name,
        "Use up to 200 ASCII letters, digits and underscores, starting with a letter."
            + " The names of built-in functions and the prefixes weir_ and pg_ are reserved.");
  }
}
