package dev.weir.engine.write.table;

import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;

/**
 * A small, short-lived DuckDB instance without file access, for checking SQL that is stored in the
 * catalog. Not thread-safe.
 */
public final class SandboxedDuckDb implements AutoCloseable {
  private static final String MEMORY_MAX = "64MB";

  private final Connection connection;
  private final MemoryWatch memory = MemoryGuard.watch();

  private SandboxedDuckDb(Connection connection) {
    this.connection = connection;
  }

  public static SandboxedDuckDb start() throws SQLException {
    Properties settings = new Properties();
    settings.setProperty("threads", "1");
    settings.setProperty("memory_limit", MEMORY_MAX);
    settings.setProperty("temp_directory", "");
    settings.setProperty("autoinstall_known_extensions", "false");
    settings.setProperty("autoload_known_extensions", "false");
    Connection connection = DriverManager.getConnection("jdbc:duckdb:", settings);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET TimeZone = 'UTC'");
      statement.execute("SET enable_external_access = false");
    } catch (SQLException failure) {
      connection.close();
      throw failure;
    }
    return new SandboxedDuckDb(connection);
  }

  Connection connection() {
    return connection;
  }

  /** Parses and checks a query like {@link StatementParser#parse}. */
  public ParsedStatement parse(String query) {
    return new StatementParser(this::convertSyntax, FunctionPolicy.standard()).parse(query);
  }

  /** Like {@link #parse}, but accepts {@code nextval}, as a default does. */
  ParsedStatement parseDefault(String query) {
    return new StatementParser(this::convertSyntax, FunctionPolicy.standard())
        .allowing(List.of(SequenceCalls.NEXTVAL))
        .parse(query);
  }

  /** Like {@link #parse}, but accepts calls of macros. */
  public ParsedStatement parseWithMacros(String query) {
    return new StatementParser(this::convertSyntax, FunctionPolicy.standard())
        .withMacros()
        .parse(query);
  }

  private String convertSyntax(String query, String input) {
    try {
      return SyntaxConverter.run(connection, query, input);
    } catch (SQLException failure) {
      throw DuckErrors.plain(failure);
    }
  }

  @Override
  public void close() throws SQLException {
    memory.close();
    connection.close();
  }
}
