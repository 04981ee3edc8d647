package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.ShowCommand.Subject;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import org.apache.iceberg.catalog.Namespace;
import org.jspecify.annotations.Nullable;

/** Parses SHOW and DESCRIBE. Stateless. */
final class ShowParser {

  private ShowParser() {}

  static Command show(TokenCursor reader) {
    reader.expect("SHOW");
    Token keyword = reader.peek();
    if (reader.accept("ALL", "TABLES")) {
      return new ShowCommand.ShowTables(null, true, like(reader));
    }
    if (reader.accept("DROPPED", "TABLES")) {
      return new ShowCommand.ShowDropped(namespace(reader), like(reader));
    }
    if (reader.accept("CREATE", "NAMESPACE") || reader.accept("CREATE", "SCHEMA")) {
      return new ShowCommand.ShowCreateNamespace(NameParser.namespace(reader));
    }
    if (reader.accept("CREATE", "MACRO") || reader.accept("CREATE", "FUNCTION")) {
      return new MacroCommand.ShowCreateMacro(MacroParser.storedName(reader));
    }
    return switch (reader.next().upper()) {
      case "MACROS" -> new MacroCommand.ShowMacros(namespace(reader), like(reader));
      case "TABLES" -> new ShowCommand.ShowTables(namespace(reader), false, like(reader));
      case "SCHEMAS", "NAMESPACES", "DATABASES" -> new ShowCommand.ShowList(Subject.NAMESPACES);
      case "USERS" -> new ShowCommand.ShowList(Subject.USERS);
      case "ATTRIBUTES" -> new ShowCommand.ShowList(Subject.ATTRIBUTES);
      case "ROLES" -> new ShowCommand.ShowList(Subject.ROLES);
      case "GRANTS" -> new ShowCommand.ShowList(Subject.GRANTS);
      case "USAGE" -> new ShowCommand.ShowList(Subject.USAGE);
      case "BILL" ->
          new ShowCommand.ShowList(
              reader.accept("BY", "TEAM") ? Subject.BILL_BY_TEAM : Subject.BILL);
      case "BUDGETS" -> new ShowCommand.ShowList(Subject.BUDGETS);
      case "CLUSTERS" -> new ShowCommand.ShowList(Subject.CLUSTERS);
      case "CONNECTIONS" -> new ConnectionCommand.ShowConnections();
      case "STREAMS" -> new StreamCommand.ShowStreams(like(reader));
      case "COLUMNS" -> {
        reader.expectOneOf("FROM", "IN");
        yield new ShowCommand.ShowColumns(NameParser.table(reader, "the name of a table or view"));
      }
      case "CREATE" -> {
        reader.expectOneOf("TABLE", "VIEW");
        yield new ShowCommand.ShowCreate(NameParser.table(reader, "the name of a table or view"));
      }
      case "REJECTED" -> RejectedRowsParser.parse(reader);
      case "SNAPSHOTS" -> {
        reader.expectOneOf("FROM", "IN");
        yield new ShowCommand.ShowSnapshots(NameParser.table(reader, "the name of a table"));
      }
      case "TAGS", "BRANCHES" -> {
        reader.expectOneOf("FROM", "IN");
        yield new ShowCommand.ShowRefs(
            NameParser.table(reader, "the name of a table"), keyword.isWord("BRANCHES"));
      }
      case "FILES", "PARTITIONS" -> {
        if (keyword.isWord("FILES")) {
          reader.expectOneOf("FROM", "IN");
        } else {
          boolean unused = reader.accept("FROM") || reader.accept("IN");
        }
        yield new ShowCommand.ShowFiles(
            NameParser.table(reader, "the name of a table"), keyword.isWord("PARTITIONS"));
      }
      default ->
          throw CommandParser.notSupported(
              reader,
              keyword,
              "SHOW " + keyword.upper() + " is not supported",
              "SHOW supports TABLES, DROPPED TABLES, MACROS, NAMESPACES, COLUMNS FROM, CREATE TABLE, SNAPSHOTS "
                  + "FROM, TAGS FROM, BRANCHES FROM, FILES FROM, PARTITIONS FROM, BACKLOG FROM, CHANNELS FROM, REJECTED ROWS FROM, USERS, ROLES, GRANTS, USAGE, CLUSTERS"
                  + ", BILL, BUDGETS, STREAMS and CONNECTIONS.");
    };
  }

  private static @Nullable Namespace namespace(TokenCursor reader) {
    return reader.accept("FROM") || reader.accept("IN") ? NameParser.namespace(reader) : null;
  }

  private static @Nullable String like(TokenCursor reader) {
    return reader.accept("LIKE") ? reader.string("a pattern such as 'order%'") : null;
  }

  static Command describe(TokenCursor reader) {
    reader.next();
    Token first = reader.peek();
    if (first.isSymbol('(') || (DataParser.startsQuery(first) && !first.isWord("TABLE"))) {
      return new ShowCommand.DescribeQuery(SqlSlice.readToEnd(reader, "a query"));
    }
    reader.accept("TABLE");
    return new ShowCommand.ShowColumns(NameParser.table(reader, "the name of a table or view"));
  }
}
