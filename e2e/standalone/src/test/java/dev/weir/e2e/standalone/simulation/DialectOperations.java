package dev.weir.e2e.standalone.simulation;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Statements in PostgreSQL's dialect, on the tables that all others use in DuckDB's. */
final class DialectOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("updateInPostgresDialect", 2, DialectOperations::update),
          new Operation("readInPostgresDialect", 2, DialectOperations::read),
          new Operation("readThroughMacro", 2, DialectOperations::readThroughMacro),
          new Operation("readPrepared", 1, DialectOperations::readPrepared),
          new Operation("readThroughCursor", 1, DialectOperations::readThroughCursor),
          new Operation("convertAndKeyCopy", 1, DialectOperations::convertCopy),
          new Operation("copyIntoConstrainedTable", 2, DialectOperations::copyWithConstraints),
          new Operation("numberRowsFromSequence", 2, DialectOperations::numberRows),
          new Operation("shareViewBetweenDialects", 1, DialectOperations::shareView));

  /** The SQLSTATEs of a table that is closed or hidden. */
  private static final Set<String> CLOSED = Set.of("42501", "42P01");

  /**
   * The outcome of a statement.
   *
   * @param state the SQLSTATE; empty for a success
   */
  private record Result(String state, String message, List<String> rows) {
    Result require() {
      Violation.check(state.isEmpty(), "a valid statement failed with " + state, message);
      return this;
    }
  }

  private DialectOperations() {}

  /** Only an integer division selects the row and adds exactly one. */
  private static void update(World world, Choices choices) {
    Table table = world.table(choices);
    long key = choices.key();
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    Result updated =
        run(
                world.admin,
                "UPDATE postgres.%s SET n = n + 3 / 2 WHERE id = %d / 2 RETURNING id"
                    .formatted(table.sqlName(), 2 * key + 1))
            .require();
    Violation.checkRows(
        updated.rows(),
        ids(table).stream().filter(Long.toString(key)::equals).toList(),
        "RETURNING differs from the model");
    table.state.increment(key);
    table.verify();
  }

  private static void copyWithConstraints(World world, Choices choices) {
    Table table = world.table(choices);
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    String copy = world.sandbox + ".constrained";
    run(
            world.admin,
            "CREATE TABLE "
                + copy
                + " (place serial PRIMARY KEY CHECK (place > 0), id bigint UNIQUE)")
        .require();
    String insert = "INSERT INTO %s (id) SELECT id FROM %s".formatted(copy, table.sqlName());
    Result first = run(world.admin, insert + " ON CONFLICT DO NOTHING RETURNING id").require();
    Violation.checkRows(
        first.rows(), ids(table).stream().distinct().toList(), "RETURNING differs from the model");
    world.conclusive = !first.rows().isEmpty();
    Result again = run(world.admin, insert);
    Violation.check(
        again.state().equals(world.conclusive ? "23505" : ""),
        "a UNIQUE constraint is not enforced",
        again.message());
    world.admin.execute("DROP TABLE " + copy + " PURGE").require();
  }

  /** The sequence and its table outlive the step, so the values must also survive restarts. */
  private static void numberRows(World world, Choices choices) {
    Table table = world.table(choices);
    StreamOperations.maybeLeaveBacklog(world, table, choices);
    String sequence = world.sandbox + ".tickets";
    String issued = world.sandbox + ".issued";
    String next = "nextval('" + sequence + "')";
    world.admin.execute("CREATE SEQUENCE IF NOT EXISTS " + sequence).require();
    run(
            world.admin,
            "CREATE TABLE IF NOT EXISTS %s (ticket bigint DEFAULT %s, id bigint)"
                .formatted(issued, next))
        .require();
    run(world.admin, "INSERT INTO %s (id) SELECT id FROM %s".formatted(issued, table.sqlName()))
        .require();
    world
        .admin
        .execute(
            "INSERT INTO %s (ticket) VALUES (%s), (DEFAULT), (DEFAULT)".formatted(issued, next))
        .require();
    if (choices.percent(50)) {
      run(world.admin, "SELECT " + next).require();
      run(world.admin, "SELECT setval('%s', max(ticket)) FROM %s".formatted(sequence, issued))
          .require();
    }
    Violation.checkRows(
        run(
                world.admin,
                "SELECT count(*) - count(DISTINCT ticket), max(ticket) - count(*) FROM " + issued)
            .require()
            .rows(),
        List.of("0|0"),
        "a sequence has repeated or skipped a value");
  }

  private static List<String> ids(Table table) {
    return table.state.render(List.of("id"), row -> true);
  }

  /** The inserts of the transaction are merged, and the repeated key must still fail. */
  private static void convertCopy(World world, Choices choices) {
    Table table = world.table(choices);
    table.awaitBacklog();
    String copy = world.sandbox + ".converted";
    String insert = "INSERT INTO " + copy + " VALUES ('%s')";
    run(
            world.admin,
            "CREATE TABLE %s AS SELECT DISTINCT id FROM %s".formatted(copy, table.sqlName()),
            "ALTER TABLE " + copy + " ALTER id TYPE text USING (2 * id + 1) / 2",
            "ALTER TABLE " + copy + " ADD PRIMARY KEY (id)",
            "CREATE INDEX ON " + copy + " (id)",
            "BEGIN",
            insert.formatted("a"),
            insert.formatted("b"),
            "COMMIT")
        .require();
    Result repeated =
        run(world.admin, "BEGIN", insert.formatted("c"), insert.formatted("a"), "COMMIT");
    Violation.check(
        repeated.state().equals("23505"), "an added key is not enforced", repeated.message());
    Violation.checkRows(
        run(world.admin, "SELECT id FROM " + copy).require().rows(),
        Stream.concat(ids(table).stream().distinct(), Stream.of("a", "b")).sorted().toList(),
        "a converted table differs from the model");
    world.admin.execute("DROP TABLE " + copy + " PURGE").require();
  }

  private static String query(Table table) {
    return "SELECT (2 * id + 1) / 2 AS half, * FROM " + table.sqlName();
  }

  private static void read(World world, Choices choices) {
    Table table = world.table(choices);
    checkVisible(world, table, run(world.restrictedUser(choices), query(table)));
  }

  /** The administrator's macro retains its dialect, and reads with its caller's policy. */
  private static void readThroughMacro(World world, Choices choices) {
    Table table = world.table(choices);
    String macro = world.sandbox + ".halves";
    run(world.admin, "CREATE MACRO " + macro + "() AS TABLE " + query(table)).require();
    checkVisible(world, table, run(world.restrictedUser(choices), "SELECT * FROM " + macro + "()"));
    world.admin.execute("DROP MACRO " + macro).require();
  }

  private static void readPrepared(World world, Choices choices) {
    Table table = world.table(choices);
    String prepare = "PREPARE halves (int) AS " + query(table) + " WHERE $1 = 1";
    checkVisible(world, table, run(world.restrictedUser(choices), prepare, "EXECUTE halves (1)"));
  }

  private static void readThroughCursor(World world, Choices choices) {
    Table table = world.table(choices);
    String declare = "DECLARE halves CURSOR FOR " + query(table);
    checkVisible(
        world,
        table,
        run(world.restrictedUser(choices), "BEGIN", declare, "FETCH ALL FROM halves"));
  }

  private static void checkVisible(World world, Table table, Result result) {
    world.conclusive = !result.rows().isEmpty();
    if (CLOSED.contains(result.state())) {
      Violation.check(
          !table.state.policyFits, "a table is closed although its policy fits", result.message());
    } else if (!table.backlog) {
      Violation.checkRows(
          result.require().rows().stream().map(row -> row.split("\\|", -1)[0]).toList(),
          table.state.render(List.of("id"), Row::isVisible),
          "the filtered rows differ from the model");
    }
  }

  private static void shareView(World world, Choices choices) {
    String view = world.sandbox + ".half";
    String create = "CREATE OR REPLACE VIEW " + view + " AS SELECT 7 / 2 AS half";
    boolean postgres = choices.percent(50);
    if (postgres) {
      run(world.admin, create).require();
    } else {
      world.admin.execute(create).require();
    }
    List<String> expected = List.of(postgres ? "3" : "3.5");
    String query = "SELECT half FROM " + view;
    String rule = "a view has lost the meaning of its dialect";
    Violation.checkRows(world.admin.query(query).rows(), expected, rule);
    Violation.checkRows(run(world.admin, query).require().rows(), expected, rule);
    world.admin.execute("DROP VIEW " + view).require();
  }

  /** Runs statements in one session, and returns the first failure or the last result. */
  private static Result run(Client user, String... statements) {
    Result result = send(user, statements);
    String sql = String.join("; ", statements);
    user.log().add("    " + user + ": (PostgreSQL) " + sql + " " + result.state());
    if (user.restricted()) {
      Markers.checkNoSecret(result.toString(), "the " + user);
    }
    return result;
  }

  private static Result send(Client user, String... statements) {
    String url = "jdbc:postgresql://127.0.0.1:" + user.server().postgresPort() + "/postgres";
    List<String> rows = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url, user.name(), user.token());
        Statement statement = connection.createStatement()) {
      ResultSet result = null;
      for (String sql : statements) {
        result = statement.execute(sql) ? statement.getResultSet() : null;
      }
      while (result != null && result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
      return new Result("", "", rows);
    } catch (SQLException failure) {
      return new Result(
          String.valueOf(failure.getSQLState()), String.valueOf(failure.getMessage()), rows);
    }
  }
}
