package dev.weir.engine.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.model.SqlModel;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.analyzer.syntax.SyntaxTree;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import jdk.jfr.Event;
import jdk.jfr.Name;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the calls of the command parser and of DuckDB's parser with the JDK Flight Recorder. The
 * command parser also reads the first words of each query. The statements are all different,
 * because they share the gateway's caches, and a second execution parses nothing.
 */
class ParseCountIT {
  private static final Caller ADMIN = TestingCallers.admin("default", "admin", "Admin");

  /** The dialect, the calls of the command parser and of DuckDB's parser, and the statement. */
  private static final String CASES =
      """
      DUCKDB 1 1 SELECT id / 2 FROM t
      DUCKDB 1 1 SELECT price FROM t WHERE id = $1
      DUCKDB 1 1 SELECT nextval('s') FROM t WHERE id < 0
      DUCKDB 1 1 SELECT a.id, sum(b.price) AS chart FROM t a LEFT JOIN t b USING (id) GROUP BY 1
      DUCKDB 1 1 INSERT INTO t SELECT id + 1, price / 3 FROM t
      DUCKDB 1 1 INSERT INTO t VALUES ($1, 1)
      DUCKDB 1 1 UPDATE t SET price = price * 1.1 WHERE id = $1
      # As written, and as expanded
      DUCKDB 2 2 SELECT MEASURE(revenue) FROM MODEL('sales')
      # As written, the expression, and with its value
      DUCKDB 2 3 SELECT id FROM t AT (TIMESTAMP => DATE '2100-01-01' + INTERVAL '1 day')
      # The translation adds one form
      POSTGRESQL 2 2 SELECT id / 3 FROM t
      POSTGRESQL 2 2 SELECT price FROM t WHERE id > $1
      POSTGRESQL 2 2 SELECT nextval('s') FROM t WHERE id < -1
      POSTGRESQL 2 2 SELECT a.id, max(b.price) AS chart FROM t a LEFT JOIN t b USING (id) GROUP BY 1
      POSTGRESQL 3 3 SELECT MEASURE(revenue) FROM MODEL('sales') WHERE id > 0
      POSTGRESQL 3 4 SELECT price FROM t AT (TIMESTAMP => DATE '2100-01-02' + INTERVAL '1 day')
      POSTGRESQL 2 1 INSERT INTO t VALUES ($1, 2)
      # Each expression or clause, and the query that computes the rows
      POSTGRESQL 3 3 UPDATE public.T SET price = price * 1.2 WHERE id = $1
      POSTGRESQL 3 2 INSERT INTO t SELECT id + 2, price FROM t
      POSTGRESQL 3 3 WITH w AS (FROM t) INSERT INTO t SELECT id + 3, price FROM w
      # The source without casts, for its types, and then with them
      POSTGRESQL 5 4 INSERT INTO t SELECT id, price::float8 / 3 FROM t
      """;

  /** Spans the calls with which a driver prepares and runs a statement. */
  @Name("Execution")
  static final class Execution extends Event {
    String expected = "";
    String sql = "";
  }

  @Test
  void shouldParseEachFormOfAStatementOnce(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("parses.jfr");
    try (TestingNode node = TestingNode.withStatements(folder);
        Recording recording = new Recording()) {
      node.useModels((request, _) -> new Sales(request.caller()));
      node.administer("CREATE TABLE t (id INT, price DECIMAL(9, 2))");
      node.administer("INSERT INTO t VALUES (1, 2)");
      node.administer("CREATE SEQUENCE s");
      // Tracing SyntaxTree itself would fail: the JVM corrupts that record when it instruments it.
      recording
          .enable("jdk.MethodTrace")
          .withStackTrace()
          .with(
              "filter",
              CommandParser.class.getName()
                  + "::parse;"
                  + DuckEngine.class.getName()
                  + "::convert");
      recording.enable(Execution.class);
      recording.start();

      for (String line : CASES.lines().filter(each -> !each.startsWith("#")).toList()) {
        String[] fields = line.split(" ", 4);
        SqlDialect dialect = SqlDialect.valueOf(fields[0]);
        execute(node, dialect, fields[3], 1, fields[1] + " " + fields[2]);
        execute(node, dialect, fields[3], 2, "0 0");
      }
      recording.dump(file);
    }

    List<RecordedEvent> events = RecordingFile.readAllEvents(file);
    assertThat(select(events, "Execution"))
        .isNotEmpty()
        .allSatisfy(
            execution ->
                assertThat(countParses(execution, select(events, "jdk.MethodTrace")))
                    .as(execution.getString("sql"))
                    .isEqualTo(execution.getString("expected")));
  }

  /** Runs a statement with a value for its parameter, or for the filter of a chart. */
  private static void execute(
      TestingNode node, SqlDialect dialect, String sql, long value, String expected) {
    TableFilter filter = new TableFilter("t", "id", TableFilter.Operator.GE, List.of(value));
    QueryRequest request =
        QueryRequest.of(ADMIN, sql, Origin.of(Origin.Kind.CONSOLE))
            .withDialect(dialect)
            .withFilters(sql.contains("chart") ? List.of(filter) : List.of());
    Execution execution = new Execution();
    execution.sql = sql;
    execution.expected = expected;
    execution.begin();
    Descriptor unused = node.gateway().descriptor(request);
    int parameters = node.gateway().describe(request).parameterTypes().size();
    node.run(request.withParameters(parameters == 0 ? List.of() : List.of(value)));
    execution.commit();
  }

  private static List<RecordedEvent> select(List<RecordedEvent> events, String type) {
    return events.stream().filter(event -> event.getEventType().getName().equals(type)).toList();
  }

  private static String countParses(RecordedEvent execution, List<RecordedEvent> calls) {
    List<RecordedEvent> own =
        calls.stream()
            .filter(call -> call.getEndTime().isAfter(execution.getStartTime()))
            .filter(call -> call.getEndTime().isBefore(execution.getEndTime()))
            .toList();
    return own.stream().filter(ParseCountIT::parsesCommand).count()
        + " "
        + own.stream().filter(ParseCountIT::parsesTree).count();
  }

  /** Of the command parser's overloads, each parse calls the one with a consumer once. */
  private static boolean parsesCommand(RecordedEvent call) {
    return call.<RecordedMethod>getValue("method").getDescriptor().contains("Consumer;");
  }

  /** The other callers of the engine print trees. */
  private static boolean parsesTree(RecordedEvent call) {
    return call.getStackTrace().getFrames().stream()
        .anyMatch(
            frame -> frame.getMethod().getType().getName().equals(SyntaxTree.class.getName()));
  }

  /** A model of the table {@code t} with one measure. */
  private record Sales(Caller reader) implements SqlModel {
    @Override
    public boolean hasJoin(String name) {
      return false;
    }

    @Override
    public boolean repeats(String field) {
      return false;
    }

    @Override
    public boolean addsRepeated(String expression) {
      return false;
    }

    @Override
    public List<String> listMeasures() {
      return List.of("revenue");
    }

    @Override
    public List<String> listFields(Function<String, List<String>> columns, boolean withHidden) {
      return columns.apply("t");
    }

    @Override
    public Relation compile(Collection<String> names, Collection<String> measures, String alias) {
      return new Relation("SELECT * FROM t", Map.of("revenue", "sum(price)"));
    }
  }
}
