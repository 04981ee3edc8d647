package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Notebooks and their results. Scheduled ones are rare, because each waits for the scheduler. */
final class NotebookOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("runScheduledNotebook", 1, NotebookOperations::runScheduled),
          new Operation("failDeclaredNotebook", 1, NotebookOperations::failDeclared),
          new Operation("summarizeCell", 1, NotebookOperations::summarize));

  private NotebookOperations() {}

  /** The administrator schedules a notebook that copies rows to the sandbox and stores a result. */
  private static void runScheduled(World world, Choices choices) {
    Table trigger = trigger(world, choices);
    Client author = choices.oneOf(world.admin, world.editor);
    String slug = world.name + "-scheduled" + world.next();
    String path = "notebooks/" + slug;
    String copy = world.sandbox + ".copied";
    ObjectNode document =
        notebook(
            slug,
            "CREATE OR REPLACE TABLE "
                + copy
                + " AS "
                + ViewOperations.publishableQuery(world, author, choices),
            ViewOperations.secretQuery(world, choices));
    addChart(document, "cell1");
    author.put(path, document).require();
    document.withArray("/spec/after").add(trigger.sqlName());
    world.admin.put(path, document).require();
    awaitRun(world, path);
    world.restrictedUser(choices).get(path + "/run");
    world.admin.delete(path).require();
    world.conclusive = world.reader.query("SELECT * FROM " + copy).contains(Markers.OPEN);
  }

  /**
   * The administrator stores a chart that groups by secret values in a template. A restricted user
   * reads the stored results, and runs the chart.
   */
  private static void summarize(World world, Choices choices) {
    String slug = world.name + "-summary" + world.next();
    String path = "notebooks/" + slug;
    ObjectNode document = notebook(slug, ViewOperations.secretQuery(world, choices), "FROM cell0");
    addChart(document, "cell1");
    document.withObject("/spec").put("template", true);
    Client viewer = world.restrictedUser(choices);
    world.admin.put(path, document).require();
    Response own = runChart(world.admin, path, document);
    Violation.await(
        () -> world.admin.get(path + "/results"),
        results -> !own.ok() || results.contains("structuredQuery"),
        "the result of a chart was not stored");
    Stream.of("/results", "/results?cell=chart").forEach(suffix -> viewer.get(path + suffix));
    world.conclusive = !runChart(viewer, path, document).keys().isEmpty();
    world.admin.delete(path).require();
  }

  private static Response runChart(Client user, String path, ObjectNode document) {
    Response started = user.post(path + "/cells/chart/run", document).require();
    String query = "queries/" + started.text("/query/id");
    Response status = user.awaitQuery(user.get(query));
    return status.ok() ? user.get(query + "/rows") : status;
  }

  /** Adds a chart that counts the rows of a cell by their column {@code x}. */
  private static void addChart(ObjectNode document, String source) {
    ObjectNode cell = document.withArray("/spec/cells").addObject();
    cell.put("name", "chart").put("type", "Chart");
    ObjectNode chart = cell.putObject("chart").put("query", source).put("type", "Table");
    chart.withArray("/structuredQuery/dimensions").addObject().put("field", "x");
    chart.withArray("/structuredQuery/measures").addObject().put("aggregate", "Count");
  }

  /** Declares a notebook whose error message quotes a secret value. */
  private static void failDeclared(World world, Choices choices) {
    Table trigger = trigger(world, choices);
    String slug = world.name + "-failing" + world.next();
    String path = "notebooks/" + slug;
    ObjectNode document =
        notebook(
            slug, "SELECT x::INTEGER FROM (" + ViewOperations.secretQuery(world, choices) + ")");
    document.withArray("/spec/after").add(trigger.sqlName());
    world.resources.apply(document);
    world.conclusive = awaitRun(world, path).contains("VALUE_ERROR");
    Stream.of("", "/run", "/runs", "/results").forEach(suffix -> world.reader.get(path + suffix));
    // A change recomputes the status at once.
    document.withObject("/spec").put("title", "Failed");
    world.resources.apply(document);
    world.resources.prune("Notebook", slug);
  }

  private static Table trigger(World world, Choices choices) {
    Table table = world.table(choices);
    Choices.assume(!table.state.rows.isEmpty() && table.state.policyFits);
    return table;
  }

  private static Response awaitRun(World world, String path) {
    return Violation.await(
        () -> world.admin.get(path + "/run"),
        run -> !run.text("/job").isEmpty(),
        "a scheduled notebook did not run");
  }

  private static ObjectNode notebook(String slug, String... statements) {
    List<?> cells =
        IntStream.range(0, statements.length)
            .mapToObj(i -> Map.of("name", "cell" + i, "type", "Query", "sql", statements[i]))
            .toList();
    return Resources.document(
        "Notebook", slug, Map.of("title", "Scheduled", "visibility", "Everyone", "cells", cells));
  }
}
