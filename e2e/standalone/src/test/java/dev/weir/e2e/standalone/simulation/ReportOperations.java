package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports by mail, in the formats that can be searched for marked values. */
final class ReportOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("createQueryReport", 4, ReportOperations::createForQuery),
          new Operation("createContentReport", 8, ReportOperations::createForContent),
          new Operation("rescheduleReport", 6, ReportOperations::reschedule),
          new Operation("sendQueryReport", 6, (world, choices) -> send(world, choices, false)),
          new Operation("sendContentReport", 10, (world, choices) -> send(world, choices, true)));

  private static final int REPORTS_MAX = 5;

  /** A report, with the identity of its content, which is empty for a query. */
  private record Report(String path, Client owner, String address, String identity) {}

  private static final class Model implements World.FamilyModel {
    final List<Report> reports = new ArrayList<>();

    @Override
    public void delete(World world) {
      reports.forEach(report -> world.admin.delete(report.path()));
    }
  }

  private ReportOperations() {}

  private static void createForQuery(World world, Choices choices) {
    Client owner = choices.oneOf(world.admin, world.editor);
    // A user receives only the values that the user may read, whatever the query selects.
    boolean toUser = choices.percent(40);
    String sql =
        toUser
            ? ViewOperations.secretQuery(world, choices)
            : ViewOperations.publishableQuery(world, owner, choices);
    create(world, owner, toUser ? "reader" : "partner", "Csv", Map.of("sql", sql), "");
  }

  private static void createForContent(World world, Choices choices) {
    Content content = choices.focused(ContentOperations.live(world).stream());
    Map<String, Object> reference =
        new TreeMap<>(Map.of(content.kind + "Ref", Map.of("name", content.slug)));
    boolean whole = choices.percent(10);
    if (!whole) {
      reference.put("chart", Content.PART);
    }
    create(
        world,
        choices.oneOf(content.owner, world.admin),
        "partner",
        whole ? "Html" : "Csv",
        reference,
        content.identity);
  }

  private static void create(
      World world,
      Client owner,
      String recipient,
      String format,
      Map<String, ?> content,
      String identity) {
    Choices.assume(reports(world).size() < REPORTS_MAX);
    String slug = world.name + "-report" + world.next();
    Report report = new Report("reports/" + slug, owner, world.address(recipient), identity);
    ObjectNode document =
        Resources.document(
            "Report",
            slug,
            Map.of(
                "title",
                "Report",
                "format",
                format,
                "content",
                content,
                "suspend",
                true,
                "schedule",
                Map.of("cron", "0 7 1 1 *"),
                "recipients",
                List.of(Map.of("mail", Map.of("to", List.of(report.address()))))));
    world.conclusive = owner.put(report.path(), document).okOr(ViewOperations.UNREADABLE);
    if (world.conclusive) {
      reports(world).add(report);
    }
  }

  /** The administrator changes only the schedule, which must change neither rows nor content. */
  private static void reschedule(World world, Choices choices) {
    Report report = choices.any(reports(world));
    JsonNode document = world.admin.get(report.path()).require().body().path("resource");
    document.withObject("/spec/schedule").put("cron", choices.between(1, 59) + " 7 1 1 *");
    world.conclusive = world.admin.put(report.path(), document).ok();
  }

  private static void send(World world, Choices choices, boolean ofContent) {
    Report report =
        choices.any(
            reports(world).stream()
                .filter(candidate -> candidate.identity().isEmpty() != ofContent)
                .toList());
    int earlier = world.server.mailbox.mailsTo(report.address()).size();
    Response started = report.owner().post(report.path() + "/run", Map.of());
    if (!started.ok()) {
      world.conclusive = false;
      return;
    }
    Violation.await(
        () -> world.admin.get("jobs/" + started.text("/id")),
        job -> job.text("/state").matches("SUCCEEDED|FAILED"),
        "a report did not finish");
    Response runs = report.owner().get(report.path()).require();
    String mail =
        world.server.mailbox.mailsTo(report.address()).stream()
            .skip(earlier)
            .collect(Collectors.joining());
    Violation.check(
        runs.text("/runs/0/state").equals("SENT") != mail.isEmpty(),
        "a report's status contradicts the mailbox",
        runs.body().at("/runs/0"));
    Markers.checkOnlyContent(mail, report.identity(), "a report");
    Markers.checkNoSecret(mail, "a recipient");
    world.conclusive = mail.contains(Markers.OPEN);
  }

  private static List<Report> reports(World world) {
    return world.model(Model.class, Model::new).reports;
  }
}
