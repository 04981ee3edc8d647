package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.sql.StatementPart;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses the names of tables and namespaces. Stateless. */
final class NameParser {
  private NameParser() {}

  /** Parses {@code namespace.name} at any depth. An unqualified name has an empty namespace. */
  static TableIdentifier table(TokenCursor reader, String description) {
    Token first = reader.peek();
    TableIdentifier name = TableIdentifier.of(reader.levels(description).toArray(String[]::new));
    if (MacroNames.isStored(name.name())) {
      throw reader.error(
          first, "the name " + name.name() + " is reserved for macros", "Choose another name.");
    }
    return name;
  }

  /** Like {@link #table}, for the table to whose columns the statement may assign values. */
  static TableIdentifier target(TokenCursor reader, String description) {
    int start = reader.peek().start();
    TableIdentifier name = table(reader, description);
    reader.report(StatementPart.Kind.TARGET, start);
    return name;
  }

  static Namespace namespace(TokenCursor reader) {
    int start = reader.peek().start();
    List<String> levels = reader.levels("the name of a namespace");
    reader.report(StatementPart.Kind.NAMESPACE, start);
    return Namespace.of(levels.toArray(String[]::new));
  }
}
