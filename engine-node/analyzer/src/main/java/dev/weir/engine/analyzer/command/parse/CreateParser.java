package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.command.TableCommand.PartitionColumn;
import dev.weir.engine.analyzer.command.TableCommand.SortColumn;
import dev.weir.engine.analyzer.command.TableCommand.TableClauses;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TypeName;
import dev.weir.types.IcebergTypeMapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses CREATE NAMESPACE, TABLE and VIEW. Stateless. */
final class CreateParser {

  private CreateParser() {}

  static Command create(TokenCursor reader) {
    reader.expect("CREATE");
    boolean orReplace = reader.accept("OR", "REPLACE");
    if (SessionParser.acceptTemporaryTable(reader)) {
      return reader.previous().isWord("VIEW")
          ? view(reader, orReplace, true)
          : table(reader, orReplace, true);
    }
    Token keyword = reader.peek();
    if (reader.accept("SCHEMA") || reader.accept("NAMESPACE") || reader.accept("DATABASE")) {
      boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
      return new TableCommand.CreateNamespace(
          NameParser.namespace(reader), ifNotExists, comment(reader));
    }
    if (reader.accept("TABLE")) {
      return table(reader, orReplace, false);
    }
    if (reader.accept("VIEW")) {
      return view(reader, orReplace, false);
    }
    if (!orReplace && reader.accept("INDEX")) {
      return ConstraintParser.createIndex(reader, TableConstraint.Kind.INDEX);
    }
    if (!orReplace && reader.accept("UNIQUE", "INDEX")) {
      return ConstraintParser.createIndex(reader, TableConstraint.Kind.UNIQUE_INDEX);
    }
    if (reader.accept("TYPE")) {
      return EnumTypeParser.create(reader, orReplace);
    }
    if (MacroParser.acceptKeyword(reader)) {
      return MacroParser.create(reader, orReplace);
    }
    throw CommandParser.notSupported(
        reader,
        keyword,
        "CREATE " + keyword.upper() + " is not supported",
        "CREATE supports NAMESPACE, TABLE, VIEW, INDEX, MACRO, TYPE, ROLE, USER, STREAM and CONNECTION.");
  }

  private static Command table(TokenCursor reader, boolean orReplace, boolean temporary) {
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    TableIdentifier name =
        temporary
            ? SessionParser.temporaryName(reader)
            : NameParser.table(reader, "the name of the table");
    Clauses clauses = new Clauses();
    List<ColumnDefinition> columns = new ArrayList<>();
    TableIdentifier like = null;
    int likePosition = 0;
    if (reader.accept('(')) {
      do {
        if (acceptKeyConstraint(reader)) {
          clauses.primaryKey(reader);
        } else if (isConstraint(reader)) {
          clauses.constraints.add(ConstraintParser.ofTable(reader));
        } else if (like == null && isLike(reader, columns.isEmpty())) {
          like = like(reader);
          likePosition = columns.size();
        } else {
          columns.add(column(reader, clauses));
        }
      } while (reader.accept(',') && !reader.peek().isSymbol(')'));
      reader.expect(')');
    } else if (reader.peek().isWord("LIKE")) {
      like = like(reader);
    }
    clauses.read(reader);
    if (temporary) {
      SessionParser.acceptOnCommit(reader);
    }
    if (like != null) {
      return new TableCommand.CreateTableLike(
          new TableCommand.CreateTable(
              name, ifNotExists, orReplace, List.copyOf(columns), clauses.get()),
          like,
          likePosition);
    }
    if (reader.accept("AS")) {
      if (!columns.isEmpty() || !clauses.constraints.isEmpty()) {
        throw reader.unexpected(
            "the end of the statement (CREATE TABLE AS takes its columns from the query)");
      }
      SqlSlice query = SqlSlice.readUntil(reader, "a query", token -> isWithData(reader));
      boolean withData = !reader.accept("WITH", "NO", "DATA");
      if (withData) {
        reader.accept("WITH", "DATA");
      }
      return new TableCommand.CreateTableAs(
          name, ifNotExists, orReplace, clauses.get(), query, withData);
    }
    if (columns.isEmpty()) {
      throw reader.unexpected("a column list in parentheses, LIKE, or AS SELECT");
    }
    return new TableCommand.CreateTable(
        name, ifNotExists, orReplace, List.copyOf(columns), clauses.get());
  }

  /** Returns whether {@code WITH [NO] DATA} ends the statement. A CTE can be named data too. */
  private static boolean isWithData(TokenCursor reader) {
    if (!reader.peek().isWord("WITH")) {
      return false;
    }
    int data = reader.peek(1).isWord("NO") ? 2 : 1;
    return reader.peek(data).isWord("DATA")
        && (reader.peek(data + 1).kind() == Kind.END || reader.peek(data + 1).isSymbol(';'));
  }

  /**
   * Consumes {@code [CONSTRAINT name] PRIMARY KEY} before a column list. The keywords are not
   * reserved, so a column can have one as its name.
   */
  static boolean acceptKeyConstraint(TokenCursor reader) {
    int start = constraintStart(reader);
    Token first = reader.peek(start);
    if (first.isWord("PRIMARY") && reader.peek(start + 1).isWord("KEY")) {
      if (reader.accept("CONSTRAINT")) {
        reader.name("the name of the constraint");
      }
      return reader.accept("PRIMARY", "KEY");
    }
    return false;
  }

  /** Returns whether a table constraint other than the primary key follows. */
  static boolean isConstraint(TokenCursor reader) {
    return ConstraintParser.isAhead(reader, constraintStart(reader));
  }

  private static int constraintStart(TokenCursor reader) {
    return reader.peek().isWord("CONSTRAINT") && !isType(reader, 1) ? 2 : 0;
  }

  private static boolean isLike(TokenCursor reader, boolean first) {
    return reader.peek().isWord("LIKE")
        && (!isType(reader, 1)
            || reader.peek(2).isSymbol('.')
            || (first && reader.peek(2).isSymbol(')')));
  }

  private static boolean isType(TokenCursor reader, int ahead) {
    try {
      TypeName type = reader.fork(ahead).type();
      var unused = IcebergTypeMapping.declared("", type, new AtomicInteger());
      return true;
    } catch (SqlSyntaxException | WeirException other) {
      return false;
    }
  }

  private static TableIdentifier like(TokenCursor reader) {
    reader.expect("LIKE");
    TableIdentifier source = NameParser.table(reader, "the name of a table or view");
    while (reader.accept("INCLUDING")) {
      reader.expectOneOf("ALL", "COMMENTS", "CONSTRAINTS", "DEFAULTS", "INDEXES", "PROPERTIES");
    }
    if (reader.peek().isWord("EXCLUDING")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "EXCLUDING is not supported: LIKE copies the whole definition",
          "To copy only the columns, use CREATE TABLE … AS SELECT * FROM … WITH NO DATA.");
    }
    return source;
  }

  private static @Nullable String comment(TokenCursor reader) {
    return reader.accept("COMMENT") ? reader.string("the comment") : null;
  }

  /** Parses {@code name TYPE [NOT NULL | NULL | DEFAULT value | constraint | COMMENT 'text']…}. */
  static ColumnDefinition column(TokenCursor reader, @Nullable Clauses clauses) {
    String name = reader.name("the name of a column");
    TypeName serial = IdentityParser.acceptSerial(reader);
    TypeName type = serial == null ? reader.type() : serial;
    boolean required = false;
    String comment = null;
    String defaultSql = serial == null ? null : Identity.SERIAL.sql();
    while (true) {
      String constraint =
          reader.accept("CONSTRAINT") ? reader.name("the name of the constraint") : "";
      Token option = reader.peek();
      if (reader.accept("NOT", "NULL")) {
        required = true;
      } else if (reader.accept("NULL")) {
        required = false;
      } else if (reader.accept("COMMENT")) {
        comment = reader.string("the comment");
      } else if (defaultSql == null && reader.accept("DEFAULT")) {
        defaultSql = DefaultParser.read(reader);
      } else if (defaultSql == null && option.isWord("GENERATED")) {
        defaultSql = IdentityParser.generated(reader, null).sql();
      } else if (clauses != null && ConstraintParser.isColumnOption(option)) {
        clauses.constraints.add(ConstraintParser.ofColumn(reader, constraint, name));
      } else if (clauses != null && reader.accept("PRIMARY", "KEY")) {
        clauses.keyColumn(reader, option, name);
      } else if (ConstraintParser.isColumnOption(option)) {
        throw CommandParser.notSupported(
            reader,
            option,
            option.upper() + " is not supported in ADD COLUMN",
            "Add the column, and then the constraint with ALTER TABLE … ADD CONSTRAINT.");
      } else if (isUnsupportedOption(option)) {
        throw CommandParser.notSupported(
            reader,
            option,
            option.upper() + " is not supported for columns",
            "A column definition supports a type, NOT NULL, DEFAULT, constraints and COMMENT.");
      } else {
        return new ColumnDefinition(
            name, type, required || Identity.find(defaultSql).isPresent(), comment, defaultSql);
      }
    }
  }

  static boolean isUnsupportedOption(Token option) {
    return option.isWord("COLLATE") || option.isWord("GENERATED");
  }

  private static Command view(TokenCursor reader, boolean orReplace, boolean temporary) {
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    TableIdentifier name =
        temporary
            ? SessionParser.temporaryName(reader)
            : NameParser.table(reader, "the name of the view");
    List<String> columns =
        reader.peek().isSymbol('(') ? reader.nameList("the name of a column") : List.of();
    String comment = comment(reader);
    reader.expect("AS");
    return new TableCommand.CreateView(
        name, ifNotExists, orReplace, columns, comment, SqlSlice.readToEnd(reader, "a query"));
  }

  /** Parses {@code (name = value, …)} and lowercases the names. */
  static Map<String, String> options(TokenCursor reader) {
    Map<String, String> options = new LinkedHashMap<>();
    reader.expect('(');
    do {
      StringBuilder name = new StringBuilder();
      if (reader.peek().kind() == Kind.STRING) {
        name.append(reader.next().value());
      } else {
        name.append(reader.name("the name of an option"));
      }
      reader.expect('=');
      Token value = reader.peek();
      if (value.kind() != Kind.STRING && value.kind() != Kind.NUMBER && value.kind() != Kind.WORD) {
        throw reader.unexpected("the value of " + name);
      }
      options.put(name.toString().toLowerCase(Locale.ROOT), reader.optionValue());
    } while (reader.accept(','));
    reader.expect(')');
    return options;
  }

  /** The optional clauses that follow the column list, in any order. */
  static final class Clauses {
    private List<String> primaryKey = List.of();
    private final List<PartitionColumn> partitioning = new ArrayList<>();
    private final List<SortColumn> sortOrder = new ArrayList<>();
    private final List<TableConstraint> constraints = new ArrayList<>();
    private final Map<String, String> options = new LinkedHashMap<>();

    void primaryKey(TokenCursor reader) {
      Token at = reader.peek();
      checkNoPrimaryKey(reader, at);
      primaryKey = reader.nameList("the name of a column");
    }

    void keyColumn(TokenCursor reader, Token at, String column) {
      checkNoPrimaryKey(reader, at);
      primaryKey = List.of(column);
    }

    private void checkNoPrimaryKey(TokenCursor reader, Token at) {
      if (!primaryKey.isEmpty()) {
        throw reader.error(
            at,
            "the primary key is specified twice",
            "List all key columns in one clause: PRIMARY KEY (a, b).");
      }
    }

    void read(TokenCursor reader) {
      while (true) {
        if (reader.accept("PRIMARY", "KEY")) {
          primaryKey(reader);
        } else if (reader.accept("PARTITION", "BY") || reader.accept("PARTITIONED", "BY")) {
          partitioning(reader);
        } else if (reader.accept("ORDER", "BY")) {
          sortOrder(reader);
        } else if (reader.accept("WITH")) {
          options.putAll(CreateParser.options(reader));
        } else if (reader.accept("COMMENT")) {
          options.put("comment", reader.string("the comment"));
        } else {
          return;
        }
      }
    }

    private void partitioning(TokenCursor reader) {
      boolean parenthesized = reader.accept('(');
      do {
        partitioning.add(PartitionParser.read(reader));
      } while (reader.accept(','));
      if (parenthesized) {
        reader.expect(')');
      }
    }

    private void sortOrder(TokenCursor reader) {
      boolean parenthesized = reader.accept('(');
      do {
        String name = reader.name("the name of a column");
        boolean descending = reader.accept("DESC");
        if (!descending) {
          reader.accept("ASC");
        }
        sortOrder.add(new SortColumn(name, descending));
      } while (reader.accept(','));
      if (parenthesized) {
        reader.expect(')');
      }
    }

    TableClauses get() {
      return new TableClauses(
          List.copyOf(primaryKey),
          List.copyOf(partitioning),
          List.copyOf(sortOrder),
          new LinkedHashMap<>(options),
          List.copyOf(constraints));
    }
  }
}
