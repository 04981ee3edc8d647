package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.script.StatementSource;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.SettingCommand;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.StatementPart;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses commands, which are all statements other than queries, such as DDL, DML and SHOW.
 * Recognizes them by their leading keywords. Stateless.
 */
public final class CommandParser {

  private static final String CATALOG = "weir";
  private static final String NO_NESTED_PREPARE =
      "Run it as a statement of its own in a session, or send parameter values with the statement.";
  private static final String NO_SETTINGS =
      "Sessions cannot change SQL engine settings. Configure limits on the " + "ComputeCluster.";
  private static final String NO_EXTERNAL_ACCESS =
      "Sessions can only access tables. Load files with ./weir load TABLE FILE.";
  static final String NO_SAVEPOINTS =
      "A failed statement changes nothing and leaves the transaction open. ROLLBACK undoes the "
          + "whole transaction.";

  /** Leading keywords of unsupported statements, each with a hint that names an alternative. */
  private static final Map<String, String> UNSUPPORTED_HINTS =
      Map.ofEntries(
          Map.entry("ATTACH", NO_EXTERNAL_ACCESS),
          Map.entry("DETACH", NO_EXTERNAL_ACCESS),
          Map.entry("INSTALL", NO_EXTERNAL_ACCESS),
          Map.entry("LOAD", NO_EXTERNAL_ACCESS),
          Map.entry("UPDATE EXTENSIONS", NO_EXTERNAL_ACCESS),
          Map.entry("PRAGMA", NO_SETTINGS),
          Map.entry("RESET", NO_SETTINGS),
          Map.entry("EXPORT", "Query the rows with SELECT and save the result."),
          Map.entry("IMPORT", NO_EXTERNAL_ACCESS),
          Map.entry("CALL", "Call table functions with SELECT * FROM function(…)."),
          Map.entry(
              "CHECKPOINT", "No checkpoint is needed: every successful statement is durable."),
          Map.entry("FORCE", "No checkpoint is needed: every successful statement is durable."),
          Map.entry(
              "VACUUM",
              "VACUUM TABLE deletes orphan files; OPTIMIZE TABLE merges small data files."),
          Map.entry(
              "ANALYZE", "ANALYZE is not needed: statistics are stored with every data file."),
          Map.entry("SAVEPOINT", NO_SAVEPOINTS),
          Map.entry("RELEASE", NO_SAVEPOINTS),
          Map.entry("PREPARE", NO_NESTED_PREPARE),
          Map.entry("EXECUTE", NO_NESTED_PREPARE),
          Map.entry("DEALLOCATE", NO_NESTED_PREPARE));

  private CommandParser() {}

  /** Returns empty for a query. */
  public static Optional<Command> parse(String sql) {
    return parse(sql, part -> {});
  }

  /** Implements {@link CommandRunner#parse}. */
  public static Optional<Command> parse(String sql, Consumer<StatementPart> parts) {
    try {
      return parse(new TokenCursor(sql).reportTo(parts));
    } catch (SqlSyntaxException e) {
      throw new StatementSource(sql).syntaxError(e);
    }
  }

  private static Optional<Command> parse(TokenCursor reader) {
    while (reader.accept(';')) {
      // Leading semicolons are harmless.
    }
    Token first = reader.peek();
    if (first.kind() == Token.Kind.END) {
      throw reader.error(first, "the statement is empty", "Try SHOW TABLES or SELECT 1.");
    }
    if (first.kind() != Token.Kind.WORD) {
      return Optional.empty();
    }
    Command command = parse(reader, first, first.upper());
    if (command != null) {
      reader.expectEnd();
    }
    return Optional.ofNullable(command);
  }

  private static @Nullable Command parse(TokenCursor reader, Token first, String head) {
    if (LogParser.isNext(reader)) {
      return LogParser.parse(reader);
    }
    if (DynamicTableParser.isNext(reader)) {
      return DynamicTableParser.parse(reader);
    }
    if (SequenceParser.isNext(reader)) {
      return SequenceParser.parse(reader);
    }
    if (VacuumParser.isNext(reader)) {
      return VacuumParser.vacuum(reader);
    }
    if (SelectIntoParser.isNext(reader)) {
      return SelectIntoParser.parse(reader);
    }
    return switch (head) {
      case "CREATE", "DROP", "ALTER" -> changeCatalog(reader, head);
      case "INSERT" -> DataParser.insert(reader, null);
      case "COPY" -> DataParser.copy(reader);
      case "DELETE" -> ChangeParser.delete(reader, null);
      case "UPDATE" -> ChangeParser.update(reader, null);
      case "MERGE" -> MergeParser.merge(reader, null);
      case "WITH" -> ChangeParser.with(reader);
      case "TRUNCATE" -> DataParser.truncate(reader);
      case "OPTIMIZE" -> AlterParser.optimize(reader);
      case "COMMENT" -> AlterParser.comment(reader);
      case "RESTORE" -> RecoveryParser.restore(reader);
      case "UNDROP", "PURGE" -> RecoveryParser.undropOrPurge(reader);
      case "SHOW" -> ShowParser.show(reader);
      case "DESCRIBE", "DESC" -> ShowParser.describe(reader);
      case "GRANT", "REVOKE" -> AccessParser.grantOrRevoke(reader);
      case "SET" -> set(reader);
      case "BEGIN", "START" -> SessionParser.begin(reader);
      case "COMMIT", "END" -> SessionParser.end(reader, SessionCommand.COMMIT);
      case "ROLLBACK", "ABORT" -> SessionParser.end(reader, SessionCommand.ROLLBACK);
      case "DISCARD" -> SessionParser.discard(reader);
      case "USE" -> use(reader);
      case "TEST" -> ConnectionParser.test(reader);
      default -> {
        String hint = UNSUPPORTED_HINTS.get(head);
        if (hint != null) {
          throw notSupported(reader, first, head + " is not supported", hint);
        }
        yield null;
      }
    };
  }

  private static Command changeCatalog(TokenCursor reader, String head) {
    if (!head.equals("ALTER") && ConnectionParser.isNext(reader)) {
      return ConnectionParser.createOrDrop(reader);
    }
    if (StreamParser.isNext(reader)) {
      return head.equals("ALTER") ? StreamParser.alter(reader) : StreamParser.createOrDrop(reader);
    }
    if (head.equals("CREATE") && reader.peek(1).isWordIn(List.of("EXTERNAL", "FOREIGN"))) {
      throw notSupported(
          reader,
          reader.peek(1),
          "external tables are not created one by one",
          "Use CREATE CONNECTION, which adds the tables of a bucket, an Iceberg catalog or a database.");
    }
    if (head.equals("ALTER") && reader.peek(1).isWord("USER")) {
      return AlterUserParser.parse(reader);
    }
    boolean access = reader.peek(1).isWord("ROLE") || reader.peek(1).isWord("USER");
    if (access && !head.equals("ALTER")) {
      return AccessParser.createOrDrop(reader);
    }
    return switch (head) {
      case "CREATE" -> CreateParser.create(reader);
      case "DROP" -> AlterParser.drop(reader);
      default -> AlterParser.alter(reader);
    };
  }

  private static Command use(TokenCursor reader) {
    reader.expect("USE");
    if (!reader.peek(1).isSymbol('.') && reader.accept("CLUSTER")) {
      return cluster(reader);
    }
    if (reader.peek().isWordIn(List.of("NAMESPACE", "SCHEMA")) && reader.peek(1).isName()) {
      reader.next();
    }
    if (reader.peek().isNamed(CATALOG) && reader.peek(1).isSymbol('.')) {
      reader.next();
      reader.next();
    }
    return new SettingCommand.UseNamespace(NameParser.namespace(reader).toString());
  }

  /** Parses a cluster name. Resource names are lower case, so an unquoted name is lowercased. */
  private static Command cluster(TokenCursor reader) {
    Token name = reader.next();
    boolean quoted = name.kind() == Token.Kind.STRING || name.kind() == Token.Kind.QUOTED_NAME;
    if (quoted && !name.value().isEmpty()) {
      return new SettingCommand.UseCluster(name.value());
    }
    if (name.kind() != Token.Kind.WORD || reader.accept('-') || reader.accept('.')) {
      throw reader.error(
          name,
          "expected the name of a cluster",
          "Quote a name that contains dashes or dots: USE CLUSTER 'ad-hoc'.");
    }
    return new SettingCommand.UseCluster(name.value().toLowerCase(Locale.ROOT));
  }

  private static Command set(TokenCursor reader) {
    Token first = reader.next();
    for (String scope : new String[] {"SESSION", "LOCAL", "GLOBAL"}) {
      reader.accept(scope);
    }
    if (reader.peek().isWord("statement_timeout")) {
      throw notSupported(
          reader,
          first,
          "statement_timeout cannot be changed with SET; pass the timeout with each " + "statement",
          "Use ./weir sql --timeout, the REST field timeoutMillis, or the Flight SQL "
              + "header statement_timeout.");
    }
    if (reader.accept("cluster")) {
      expectAssignment(reader);
      return cluster(reader);
    }
    if (reader.accept(SqlDialect.SETTING)) {
      expectAssignment(reader);
      Token name = reader.next();
      return new SettingCommand.SetDialect(
          SqlDialect.find(name.value())
              .orElseThrow(() -> name.unexpected("'duckdb' or 'postgresql'")));
    }
    if (!reader.accept("max_threads")) {
      throw notSupported(
          reader, first, "SET " + reader.peek().value() + " is not supported", NO_SETTINGS);
    }
    expectAssignment(reader);
    Token value = reader.next();
    if (!value.value().matches("[0-9]{1,4}")
        || Integer.parseInt(value.value()) < 1
        || Integer.parseInt(value.value()) > SettingCommand.MaxThreads.MAX_THREADS_LIMIT) {
      throw reader.error(
          value,
          "max_threads must be a number from 1 to " + SettingCommand.MaxThreads.MAX_THREADS_LIMIT,
          "Example: SET max_threads = 16");
    }
    return new SettingCommand.MaxThreads(Integer.parseInt(value.value()));
  }

  private static void expectAssignment(TokenCursor reader) {
    if (!reader.accept('=')) {
      reader.expect("TO");
    }
  }

  static WeirException notSupported(
      TokenCursor reader, Token at, String message, @Nullable String hint) {
    return new StatementSource(reader.sql())
        .error(ErrorCode.STATEMENT_NOT_SUPPORTED, at.start(), at.length(), message, hint);
  }
}
