package dev.weir.web.model;

import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.ResultOptions;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.query.StructuredQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.duckdb.DuckDBDriver;

/** An in-memory DuckDB that runs compiled queries. */
final class TestingDuckDb implements AutoCloseable {
  private final Connection database;

  TestingDuckDb() throws SQLException {
    database = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
    execute("SET threads = 1; CREATE SCHEMA \"default\"; USE \"default\"");
  }

  /** Parses JSON that is written with single quotes. */
  static <T> T parse(String json, Class<T> type) {
    try {
      return JsonMappers.STRICT.readValue(json.replace('\'', '"'), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a query in the calendar's time zone. */
  List<List<Object>> run(
      StructuredQuery query, QuerySource source, QueryCalendar calendar, ResultOptions options) {
    execute("SET TimeZone = '" + calendar.now().getZone() + "'");
    return run(QueryCompiler.compile(query, source, calendar, options).sql());
  }

  /** Returns numbers as doubles, and times as ISO strings, in UTC if they have a zone. */
  private List<List<Object>> run(String sql) {
    try (Statement statement = database.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<List<Object>> all = new ArrayList<>();
      while (result.next()) {
        List<Object> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(
              switch (result.getObject(i)) {
                case null -> null;
                case Number number -> number.doubleValue();
                case String text -> text;
                case OffsetDateTime time -> time.toInstant().toString();
                default -> result.getObject(i, LocalDateTime.class).toString();
              });
        }
        all.add(row);
      }
      return all;
    } catch (SQLException e) {
      throw new AssertionError(e.getMessage() + "\n" + sql, e);
    }
  }

  void execute(String sql) {
    try (Statement statement = database.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  @Override
  public void close() throws SQLException {
    database.close();
  }
}
