package dev.weir.engine.analyzer.command;

import dev.weir.sql.Token;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses ALTER, DROP and OPTIMIZE. Stateless. */
final class AlterParser {

  private AlterParser() {}

  static Command drop(TokenReader reader) {
    reader.expect("DROP");
    Token keyword = reader.peek();
    if (reader.accept("SCHEMA") || reader.accept("NAMESPACE") || reader.accept("DATABASE")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      Namespace namespace = reader.namespace();
      rejectCascade(reader);
      return new TableCommand.DropNamespace(namespace, ifExists);
    }
    if (reader.accept("TABLE") || reader.accept("VIEW")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      TableIdentifier name = reader.tableName("the name of a table or view");
      rejectCascade(reader);
      return new TableCommand.DropRelation(name, keyword.isWord("VIEW"), ifExists);
    }
    throw CommandParser.notSupported(
        reader,
        keyword,
        "DROP " + TokenReader.upper(keyword.value()) + " is not supported",
        "DROP supports NAMESPACE, TABLE, VIEW, ROLE and USER.");
  }

  static Command optimize(TokenReader reader) {
    reader.expect("OPTIMIZE");
    reader.accept("TABLE");
    return new TableCommand.Optimize(reader.tableName("the name of the table"));
  }

  private static void rejectCascade(TokenReader reader) {
    Token token = reader.peek();
    if (token.isWord("CASCADE")) {
      throw CommandParser.notSupported(
          reader,
          token,
          "CASCADE is not supported: objects that hold data must be dropped explicitly",
          "Drop the contained or dependent objects by name first.");
    }
    reader.accept("RESTRICT");
  }

  static Command alter(TokenReader reader) {
    reader.expect("ALTER");
    boolean view = reader.expectOneOf("TABLE", "VIEW").equals("VIEW");
    TableIdentifier name = reader.tableName("the name of a table or view");
    Token keyword = reader.peek();
    if (reader.accept("RENAME", "TO")) {
      return new TableCommand.RenameRelation(name, newName(reader, name), view);
    }
    if (!view && reader.accept("RENAME")) {
      reader.accept("COLUMN");
      String column = reader.name("the name of a column");
      reader.expect("TO");
      return new TableCommand.RenameColumn(name, column, reader.name("the new name"));
    }
    if (!view && reader.accept("ADD")) {
      reader.accept("COLUMN");
      boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
      return new TableCommand.AddColumn(name, CreateParser.column(reader, null), ifNotExists);
    }
    if (!view && reader.accept("DROP")) {
      reader.accept("COLUMN");
      boolean ifExists = reader.accept("IF", "EXISTS");
      String column = reader.name("the name of a column");
      rejectCascade(reader);
      return new TableCommand.DropColumn(name, column, ifExists);
    }
    if (!view && reader.accept("ALTER")) {
      reader.accept("COLUMN");
      String column = reader.name("the name of a column");
      reader.expect("COMMENT");
      return new TableCommand.CommentColumn(name, column, reader.string("the comment"));
    }
    if (!view && reader.accept("SET")) {
      return new TableCommand.SetOptions(name, CreateParser.options(reader));
    }
    throw CommandParser.notSupported(
        reader,
        keyword,
        "ALTER " + (view ? "VIEW" : "TABLE") + " … " + keyword.value() + " is not supported",
        view
            ? "ALTER VIEW supports only RENAME TO."
            : "ALTER TABLE supports ADD, DROP and RENAME COLUMN, ALTER COLUMN … COMMENT, "
                + "SET and RENAME TO.");
  }

  // Parses the target of RENAME TO. An unqualified new name stays in the namespace of the old name.
  private static TableIdentifier newName(TokenReader reader, TableIdentifier old) {
    TableIdentifier name = reader.tableName("the new name");
    return name.namespace().isEmpty() ? TableIdentifier.of(old.namespace(), name.name()) : name;
  }
}
