package dev.weir.worker.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.report.WebhookType;
import dev.weir.report.document.Document;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportRows;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the webhook payload of a report for Slack, Teams or a generic JSON receiver. Pure
 * functions.
 */
final class WebhookMessage {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private WebhookMessage() {}

  /**
   * Builds the payload.
   *
   * @param name the report as {@code namespace/name}
   * @param alert description of the alert condition; may be empty
   * @param link opens the same content in the web UI
   * @param file included only in the generic JSON payload
   */
  static ObjectNode of(
      WebhookType type,
      String name,
      ReportRows report,
      String alert,
      ReportLink link,
      Document file) {
    String note =
        Stream.of(alert, report.note(), link.note())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    return switch (type) {
      case JSON -> plain(name, report, alert, link.url(), file).put("linkNote", link.note());
      case SLACK -> JSON.createObjectNode().put("text", slack(report, note, link.url()));
      case TEAMS -> teams(report, note, link.url());
    };
  }

  private static ObjectNode plain(
      String name, ReportRows report, String alert, String link, Document file) {
    ObjectNode message = JSON.createObjectNode();
    message.put("report", name).put("title", report.title()).put("note", report.note());
    message.put("alert", alert).put("link", link);
    if (report.flow() && report.charts().size() == 1) {
      ChartRows rows = report.charts().values().iterator().next();
      message.set("columns", JSON.valueToTree(rows.columns()));
      message.putRawValue("rows", new RawValue(rows.rows()));
      message.put("truncated", rows.truncated()).put("totalRows", rows.totalRows());
    }
    message.set("notices", JSON.valueToTree(file.notices()));
    message
        .putObject("file")
        .put("name", file.name())
        .put("type", file.type())
        .put("base64", file.bytes());
    return message;
  }

  private static String slack(ReportRows report, String note, String link) {
    List<String> rows = ChatTableFormatter.of(report);
    // Replace backticks, which would end the code block.
    String table =
        rows.isEmpty() ? "" : "```" + slack(String.join("\n", rows)).replace('`', '\'') + "```\n";
    return "*%s*\n%s\n%s<%s|Open>".formatted(slack(report.title()), slack(note), table, link);
  }

  private static ObjectNode teams(ReportRows report, String note, String link) {
    ObjectNode message = JSON.createObjectNode().put("type", "message");
    ObjectNode attachment = message.putArray("attachments").addObject();
    attachment.put("contentType", "application/vnd.microsoft.card.adaptive");
    ObjectNode card = attachment.putObject("content");
    card.put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
    card.put("type", "AdaptiveCard").put("version", "1.4");
    var body = card.putArray("body");
    body.addObject()
        .put("type", "TextBlock")
        .put("text", report.title())
        .put("weight", "Bolder")
        .put("size", "Medium")
        .put("wrap", true);
    body.addObject().put("type", "TextBlock").put("text", note).put("wrap", true);
    for (String row : ChatTableFormatter.of(report)) {
      body.addObject()
          .put("type", "RichTextBlock")
          .put("spacing", "None")
          .putArray("inlines")
          .addObject()
          .put("type", "TextRun")
          .put("fontType", "Monospace")
          .put("text", row);
    }
    card.putArray("actions")
        .addObject()
        .put("type", "Action.OpenUrl")
        .put("title", "Open")
        .put("url", link);
    return message;
  }

  /** Escapes the three characters that Slack treats as markup. */
  private static String slack(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
