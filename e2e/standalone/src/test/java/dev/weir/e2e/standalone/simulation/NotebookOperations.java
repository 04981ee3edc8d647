package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Scheduled notebooks. They are rare, because each waits for the scheduler. */
final class NotebookOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("runScheduledNotebook", 1, NotebookOperations::runScheduled),
          new Operation("failDeclaredNotebook", 1, NotebookOperations::failDeclared));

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
    author.put(path, document).require();
    document.withArray("/spec/after").add(trigger.sqlName());
    world.admin.put(path, document).require();
    awaitRun(world, path);
    world.restrictedUser(choices).get(path + "/run");
    world.admin.delete(path).require();
    world.conclusive = world.reader.query("SELECT * FROM " + copy).contains(Markers.OPEN);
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
