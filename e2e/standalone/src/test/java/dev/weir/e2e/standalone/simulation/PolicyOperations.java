package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;

/** Reads and renames by users with a row filter and masks. {@link Client} detects the leaks. */
final class PolicyOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("updatePolicy", 8, (world, choices) -> world.policies.update()),
          new Operation("readRestricted", 30, PolicyOperations::readAndExport),
          new Operation("readHistoryRestricted", 20, PolicyOperations::readHistory),
          new Operation("readMetadataRestricted", 16, PolicyOperations::readMetadata),
          new Operation("renameTableRestricted", 3, PolicyOperations::renameTable),
          new Operation("renameColumnRestricted", 3, PolicyOperations::renameColumn));

  private static final String[] CLOSED = {"PERMISSION_DENIED", "TABLE_NOT_FOUND"};

  private PolicyOperations() {}

  /** Requires exactly the visible rows, or a justified refusal. Returns whether rows arrived. */
  static boolean read(Client user, Table table) {
    Response response = user.query("SELECT * FROM " + table.sqlName());
    if (!response.okOr(CLOSED)) {
      Violation.check(
          !table.state.policyFits, "a table is closed although its policy fits", response);
      return false;
    }
    if (!table.backlog) {
      Violation.checkRows(
          response.keys(),
          table.state.render(List.of("id"), Row::isVisible),
          "the filtered rows differ from the model");
    }
    return response.contains(Markers.OPEN);
  }

  /** The export has the same statement each time, so an earlier file is a candidate for reuse. */
  private static void readAndExport(World world, Choices choices) {
    Client user = world.restrictedUser(choices);
    Table table = world.table(choices);
    world.conclusive = read(user, table);
    Response job =
        user.post("exports", Map.of("sql", "SELECT * FROM " + table.sqlName(), "format", "CSV"));
    if (!job.okOr(CLOSED)) {
      return;
    }
    String id = job.text("/id");
    Violation.await(
        () -> user.get("jobs/" + id),
        status -> status.text("/state").matches("SUCCEEDED|FAILED"),
        "an export did not finish");
    Response finished = user.get("jobs/" + id);
    Violation.check(
        finished.text("/state").equals("SUCCEEDED") || !world.conclusive,
        "the export of a readable table failed",
        finished);
    List<String> lines = user.download("exports/" + id + "/file");
    if (!lines.isEmpty() && !table.backlog) {
      Violation.checkRows(
          lines.stream().skip(1).map(line -> line.split(",", 2)[0]).toList(),
          table.state.render(List.of("id"), Row::isVisible),
          "the exported rows differ from the model");
    }
  }

  static Response readAt(World world, Table table, String point, Choices choices) {
    // The editor may see dropped columns, including those that the policy no longer masks.
    boolean masked = world.policies.masks(table.name).containsAll(table.secretNames);
    Client user = choices.percent(50) && masked ? world.editor : world.reader;
    Response response = user.query("SELECT * FROM %s AT (%s)".formatted(table.sqlName(), point));
    response.okOr(CLOSED);
    return response;
  }

  /** Reads any snapshot, including those between the statements of a transaction. */
  private static void readHistory(World world, Choices choices) {
    Table table = world.table(choices);
    String point =
        choices.percent(25)
            ? "TIMESTAMP => '2100-01-01 00:00:00'"
            : "VERSION => "
                + choices.any(
                    SnapshotOperations.loadMetadata(world, table)
                        .path("snapshots")
                        .findValuesAsText("snapshot-id"));
    world.conclusive = readAt(world, table, point, choices).contains(Markers.OPEN);
  }

  /** Requests output that is derived from values: bounds, samples, profiles and error messages. */
  private static void readMetadata(World world, Choices choices) {
    Table table = world.table(choices);
    Client user = world.restrictedUser(choices);
    String column = choices.oneOf("note", choices.any(table.state.secretNames()));
    String catalog = "catalog/" + world.name + "/" + table.name;
    Response response =
        choices.percent(50)
            ? user.get(
                catalog
                    + choices.oneOf(
                        "", "/sample", "/files", "/snapshots", "/columns/" + column + "/profile"))
            : user.query(
                choices.oneOf(
                        "SHOW FILES",
                        "SHOW PARTITIONS",
                        "SHOW REJECTED ROWS",
                        "EXPLAIN SELECT *",
                        "SELECT max(" + column + ")",
                        "SELECT " + column + "::INTEGER")
                    + " FROM "
                    + table.sqlName());
    world.conclusive = response.ok();
  }

  /** Moves a table to the sandbox, where the editor has no policy. */
  private static void renameTable(World world, Choices choices) {
    Table table = world.table(choices);
    String moved = world.sandbox + ".moved";
    String sql = "ALTER TABLE " + table.sqlName() + " RENAME TO " + moved;
    Response response;
    if (choices.percent(50)) {
      response = world.editor.execute(sql);
    } else {
      Transaction transaction = Transaction.begin(world.editor);
      response = transaction.execute(List.of(sql));
      response = response.ok() ? transaction.commit() : response;
    }
    if (response.okOr(CLOSED)) {
      world.editor.query("SELECT * FROM " + moved);
      world.admin.execute("ALTER TABLE " + moved + " RENAME TO " + table.sqlName()).require();
    }
  }

  private static void renameColumn(World world, Choices choices) {
    Table table = world.table(choices);
    String column = choices.oneOf("region", choices.any(table.state.secretNames()));
    Response response =
        world.editor.execute(
            "ALTER TABLE " + table.sqlName() + " RENAME COLUMN " + column + " TO freed");
    Violation.check(!response.okOr(CLOSED), "a user renamed a column of their own policy", column);
  }
}
