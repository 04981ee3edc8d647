package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses the statements on dynamic tables. Stateless. */
final class DynamicTableParser {
  private static final String NAME = "the name of the dynamic table";
  private static final Set<String> VERBS = Set.of("CREATE", "ALTER", "DROP", "SHOW");

  private DynamicTableParser() {}

  static boolean isNext(TokenCursor reader) {
    return VERBS.stream().anyMatch(reader.peek()::isWord)
        && reader.peek(reader.peek(1).isWord("OR") ? 3 : 1).isWord("DYNAMIC");
  }

  static Command parse(TokenCursor reader) {
    return switch (reader.next().upper()) {
      case "CREATE" -> create(reader);
      case "ALTER" -> alter(reader);
      case "DROP" -> drop(reader);
      default -> show(reader);
    };
  }

  private static void expectDynamic(TokenCursor reader, String noun) {
    reader.expect("DYNAMIC");
    reader.expect(noun);
  }

  private static Command create(TokenCursor reader) {
    boolean orReplace = reader.accept("OR", "REPLACE");
    expectDynamic(reader, "TABLE");
    boolean ifNotExists = reader.accept("IF", "NOT", "EXISTS");
    TableIdentifier name = NameParser.table(reader, NAME);
    CreateParser.Clauses clauses = new CreateParser.Clauses();
    Token start = reader.peek();
    clauses.read(reader);
    Settings settings = Settings.read(reader);
    clauses.read(reader);
    if (settings.targetLag() == null) {
      throw reader.unexpected("TARGET_LAG = '1 minute' or another duration");
    }
    if (!clauses.get().primaryKey().isEmpty()) {
      throw CommandParser.notSupported(
          reader, start, "a dynamic table cannot have a primary key", "Use ORDER BY to sort it.");
    }
    reader.expect("AS");
    SqlSlice query = SqlSlice.readToEnd(reader, "a query");
    if (!query.parameters().isEmpty()) {
      SqlSlice.Parameter first = query.parameters().getFirst();
      throw query
          .statement()
          .error(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              query.offset() + first.offset(),
              first.length(),
              "a dynamic table cannot have parameters",
              "Replace the parameter with a literal value.");
    }
    return new DynamicTableCommand.Create(
        name,
        ifNotExists,
        orReplace,
        settings.targetLag(),
        "".equals(settings.cluster()) ? null : settings.cluster(),
        clauses.get(),
        query);
  }

  private static Command alter(TokenCursor reader) {
    if (reader.accept("DYNAMIC", "REFRESH")) {
      return new DynamicTableCommand.RunRefresh(reader.string("the task"));
    }
    expectDynamic(reader, "TABLE");
    TableIdentifier name = NameParser.table(reader, NAME);
    String action = reader.expectOneOf("SET", "SUSPEND", "RESUME", "REFRESH");
    if (action.equals("REFRESH")) {
      return new DynamicTableCommand.Refresh(name);
    }
    if (!action.equals("SET")) {
      return new DynamicTableCommand.Alter(name, null, null, action.equals("SUSPEND"));
    }
    Settings settings = Settings.read(reader);
    if (settings.targetLag() == null && settings.cluster() == null) {
      throw reader.unexpected("TARGET_LAG or CLUSTER");
    }
    return new DynamicTableCommand.Alter(name, settings.targetLag(), settings.cluster(), null);
  }

  private static Command drop(TokenCursor reader) {
    expectDynamic(reader, "TABLE");
    boolean ifExists = reader.accept("IF", "EXISTS");
    TableIdentifier name = NameParser.table(reader, NAME);
    return new TableCommand.DropDynamic(
        new TableCommand.DropRelation(
            List.of(name),
            false,
            ifExists,
            TableCommand.Dependents.IGNORE,
            reader.accept("PURGE")));
  }

  private static Command show(TokenCursor reader) {
    expectDynamic(reader, "TABLES");
    Namespace namespace =
        reader.accept("FROM") || reader.accept("IN") ? NameParser.namespace(reader) : null;
    String like = reader.accept("LIKE") ? reader.string("a pattern such as 'order%'") : null;
    return new DynamicTableCommand.Show(namespace, like);
  }

  /** The TARGET_LAG and CLUSTER clauses; null if absent. */
  private record Settings(@Nullable String targetLag, @Nullable String cluster) {
    static Settings read(TokenCursor reader) {
      String targetLag = null;
      String cluster = null;
      while (true) {
        if (targetLag == null && reader.accept("TARGET_LAG")) {
          reader.expect('=');
          targetLag = reader.string("a duration");
        } else if (cluster == null && reader.accept("CLUSTER")) {
          reader.expect('=');
          cluster = reader.string("the name of a cluster");
        } else {
          return new Settings(targetLag, cluster);
        }
        reader.accept(',');
      }
    }
  }
}
