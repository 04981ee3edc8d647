package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.engine.analyzer.command.ConstraintCommand;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.TableCommand.Dependents;
import dev.weir.sql.Identity;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TypeName;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses ALTER, COMMENT ON, DROP and OPTIMIZE. Stateless. */
final class AlterParser {

  /** Maximum number of changes in one ALTER TABLE. Each adds a schema to the table's metadata. */
  private static final int CHANGES_MAX = 200;

  /** Maximum number of names in one DROP. Each costs several calls of the meta service. */
  private static final int DROPPED_NAMES_MAX = 200;

  private static final List<String> ACTIONS =
      List.of("ADD", "ALTER", "CREATE", "DROP", "RENAME", "SET");

  private AlterParser() {}

  static Command drop(TokenCursor reader) {
    reader.expect("DROP");
    Token keyword = reader.peek();
    if (reader.accept("SCHEMA") || reader.accept("NAMESPACE") || reader.accept("DATABASE")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      Namespace namespace = NameParser.namespace(reader);
      return new TableCommand.DropNamespace(
          namespace, ifExists, dependents(reader) == Dependents.CASCADE);
    }
    if (reader.accept("INDEX")) {
      return ConstraintParser.dropIndex(reader);
    }
    if (reader.accept("TYPE")) {
      return EnumTypeParser.drop(reader);
    }
    if (MacroParser.acceptKeyword(reader)) {
      boolean unused = reader.peek(1).isName() && reader.accept("TABLE");
      boolean ifExists = reader.accept("IF", "EXISTS");
      return new MacroCommand.DropMacro(
          new TableCommand.DropRelation(
              List.of(MacroParser.storedName(reader)), true, ifExists, dependents(reader), false));
    }
    if (reader.accept("TABLE") || reader.accept("VIEW")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      List<TableIdentifier> names = droppedNames(reader);
      boolean view = keyword.isWord("VIEW");
      boolean purge = !view && reader.accept("PURGE");
      Dependents dependents = dependents(reader);
      purge = purge || (!view && reader.accept("PURGE"));
      return new TableCommand.DropRelation(names, view, ifExists, dependents, purge);
    }
    throw CommandParser.notSupported(
        reader,
        keyword,
        "DROP " + keyword.upper() + " is not supported",
        "DROP supports NAMESPACE, TABLE, VIEW, INDEX, MACRO, TYPE, ROLE and USER.");
  }

  private static List<TableIdentifier> droppedNames(TokenCursor reader) {
    List<TableIdentifier> names = new ArrayList<>();
    do {
      if (names.size() == DROPPED_NAMES_MAX) {
        throw reader.error(
            reader.peek(),
            "DROP names at most " + DROPPED_NAMES_MAX + " tables or views",
            "Use several statements.");
      }
      names.add(NameParser.table(reader, "the name of a table or view"));
    } while (reader.accept(','));
    return List.copyOf(names);
  }

  static Command optimize(TokenCursor reader) {
    reader.expect("OPTIMIZE");
    reader.accept("TABLE");
    TableIdentifier table = NameParser.table(reader, "the name of the table");
    if (!reader.accept("TIER")) {
      return new MaintenanceCommand.Optimize(table, null);
    }
    for (CompactionTier tier : CompactionTier.values()) {
      if (reader.accept(tier.name())) {
        return new MaintenanceCommand.Optimize(table, tier);
      }
    }
    throw reader.unexpected("SMALL, MEDIUM, LARGE or FINAL");
  }

  private static Dependents dependents(TokenCursor reader) {
    if (reader.accept("CASCADE")) {
      return Dependents.CASCADE;
    }
    return reader.accept("RESTRICT") ? Dependents.RESTRICT : Dependents.IGNORE;
  }

  static Command comment(TokenCursor reader) {
    reader.expect("COMMENT");
    reader.expect("ON");
    String kind = reader.expectOneOf("TABLE", "VIEW", "COLUMN", "NAMESPACE", "SCHEMA", "DATABASE");
    return switch (kind) {
      case "TABLE", "VIEW" ->
          new TableCommand.CommentRelation(
              NameParser.table(reader, "the name of a table or view"),
              kind.equals("VIEW"),
              commentText(reader));
      case "COLUMN" -> {
        Token start = reader.peek();
        TableIdentifier column = NameParser.table(reader, "the name of a column");
        if (!column.hasNamespace()) {
          throw reader.error(
              start,
              "the column name must include its table",
              "Write COMMENT ON COLUMN table.column IS '…'.");
        }
        yield new ColumnCommand.CommentColumn(
            TableIdentifier.of(column.namespace().levels()), column.name(), commentText(reader));
      }
      default ->
          new TableCommand.CommentNamespace(NameParser.namespace(reader), commentText(reader));
    };
  }

  private static String commentText(TokenCursor reader) {
    reader.expect("IS");
    return reader.accept("NULL") ? "" : reader.string("NULL or the comment");
  }

  static Command alter(TokenCursor reader) {
    reader.expect("ALTER");
    if (reader.peek().isWord("TYPE")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "ALTER TYPE is not supported",
          "Run CREATE OR REPLACE TYPE, and then ALTER TABLE … ALTER COLUMN … TYPE for each column.");
    }
    boolean view = reader.expectOneOf("TABLE", "VIEW").equals("VIEW");
    boolean ifExists = reader.accept("IF", "EXISTS");
    // No table inherits from another, so ONLY has no effect. Before an action, it is a name.
    if (reader.peek(1).isName() && !reader.peek(1).isWordIn(ACTIONS)) {
      reader.accept("ONLY");
    }
    TableIdentifier name = NameParser.target(reader, "the name of a table or view");
    Token first = reader.peek();
    TableCommand change = change(reader, name, view);
    if (reader.peek().isSymbol(',')) {
      List<TableCommand> changes = new ArrayList<>(List.of(combinable(reader, first, change)));
      while (reader.accept(',')) {
        if (changes.size() == CHANGES_MAX) {
          throw reader.error(
              reader.peek(),
              "ALTER TABLE has at most " + CHANGES_MAX + " changes",
              "Use several statements.");
        }
        changes.add(combinable(reader, reader.peek(), change(reader, name, view)));
      }
      change = new ColumnCommand.AlterColumns(name, List.copyOf(changes));
    }
    return ifExists ? new TableCommand.AlterIfExists(name, change) : change;
  }

  private static TableCommand combinable(TokenCursor reader, Token at, TableCommand change) {
    if (change instanceof ColumnCommand.DropColumn
        || (change instanceof ColumnCommand.AddColumn add
            && !add.column().required()
            && add.column().defaultSql() == null)) {
      return change;
    }
    throw CommandParser.notSupported(
        reader,
        at,
        "only DROP COLUMN, and ADD COLUMN without NOT NULL or DEFAULT, can be combined with other changes",
        "Use one statement per change, in a transaction if they must commit together.");
  }

  private static TableCommand change(TokenCursor reader, TableIdentifier name, boolean view) {
    Token keyword = reader.peek();
    if (reader.accept("RENAME", "TO")) {
      return new TableCommand.RenameRelation(name, newName(reader, name), view);
    }
    if (!view && TagParser.isNext(reader)) {
      return TagParser.parse(reader, name);
    }
    if (!view && reader.accept("RENAME")) {
      reader.accept("COLUMN");
      List<String> parent = parent(reader);
      String column = reader.name("the name of a column");
      reader.expect("TO");
      return within(
          name, parent, new ColumnCommand.RenameColumn(name, column, reader.name("the new name")));
    }
    if (!view && reader.accept("ADD")) {
      if (CreateParser.acceptKeyConstraint(reader)) {
        return new ConstraintCommand.AddPrimaryKey(name, reader.nameList("the name of a column"));
      }
      if (CreateParser.isConstraint(reader)) {
        return new ConstraintCommand.AddConstraint(name, ConstraintParser.ofTable(reader), false);
      }
      reader.accept("COLUMN");
      boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
      List<String> parent = parent(reader);
      return within(
          name,
          parent,
          new ColumnCommand.AddColumn(name, CreateParser.column(reader, null), ifNotExists));
    }
    if (!view && reader.accept("DROP")) {
      if (reader.peek(1).isName() && reader.accept("CONSTRAINT")) {
        return ConstraintParser.dropConstraint(reader, name);
      }
      reader.accept("COLUMN");
      boolean ifExists = reader.accept("IF", "EXISTS");
      List<String> parent = parent(reader);
      String column = reader.name("the name of a column");
      boolean cascade = dependents(reader) == Dependents.CASCADE;
      return within(name, parent, new ColumnCommand.DropColumn(name, column, ifExists, cascade));
    }
    if (!view && reader.accept("ALTER")) {
      reader.accept("COLUMN");
      return alterColumn(reader, name, reader.name("the name of a column"));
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
            : "ALTER TABLE supports ADD, DROP, RENAME and ALTER COLUMN, ADD and DROP CONSTRAINT, CREATE and DROP TAG, SET and RENAME TO.");
  }

  /** Consumes the parts of a dotted name before its last part. */
  private static List<String> parent(TokenCursor reader) {
    List<String> parent = new ArrayList<>();
    while (reader.peek(1).isSymbol('.')) {
      parent.add(reader.name("the name of a column"));
      reader.expect('.');
    }
    return List.copyOf(parent);
  }

  private static TableCommand within(
      TableIdentifier table, List<String> parent, ColumnCommand change) {
    return parent.isEmpty() ? change : new ColumnCommand.ChangeField(table, parent, change);
  }

  private static TableCommand alterColumn(
      TokenCursor reader, TableIdentifier table, String column) {
    if (reader.accept("COMMENT")) {
      return new ColumnCommand.CommentColumn(table, column, reader.string("the comment"));
    }
    if (reader.accept("SET", "DEFAULT")) {
      return new ColumnCommand.SetDefault(table, column, DefaultParser.read(reader));
    }
    if (reader.accept("DROP", "DEFAULT")) {
      return new ColumnCommand.SetDefault(table, column, null);
    }
    if (reader.peek(1).isWord("GENERATED") && reader.accept("ADD")) {
      return new ColumnCommand.SetDefault(
          table,
          column,
          IdentityParser.generated(reader, Identity.sequenceName(table.name(), column)).sql());
    }
    if (reader.accept("RESTART")) {
      reader.accept("WITH");
      return new ColumnCommand.RestartIdentity(table, column, IdentityParser.integer(reader));
    }
    if (reader.accept("SET", "NOT", "NULL")) {
      return new ColumnCommand.SetRequired(table, column, true);
    }
    if (reader.accept("DROP", "NOT", "NULL")) {
      return new ColumnCommand.SetRequired(table, column, false);
    }
    if (!reader.accept("TYPE")
        && !reader.accept("SET", "DATA", "TYPE")
        && !reader.accept("SET", "TYPE")) {
      throw reader.unexpected(
          "TYPE, SET DEFAULT, DROP DEFAULT, SET NOT NULL, DROP NOT NULL, RESTART WITH or COMMENT");
    }
    TypeName type = reader.type();
    String using =
        reader.accept("USING")
            ? SqlSlice.readUntil(reader, "an expression", token -> token.isSymbol(',')).text()
            : null;
    return new ColumnCommand.SetType(table, column, type, using);
  }

  // Parses the target of RENAME TO. An unqualified new name stays in the namespace of the old name.
  private static TableIdentifier newName(TokenCursor reader, TableIdentifier old) {
    TableIdentifier name = NameParser.table(reader, "the new name");
    return name.namespace().isEmpty() ? TableIdentifier.of(old.namespace(), name.name()) : name;
  }
}
