package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Formats a table's lineage for the terminal: the upstream tree, the downstream tree and the
 * readers.
 */
final class LineageFormatter {
  private static final String INDENT = "  ";

  private LineageFormatter() {}

  static String of(JsonNode lineage, JsonNode readers) {
    String table = lineage.path("table").asText();
    StringBuilder out = new StringBuilder(table).append('\n');
    tree(out, "upstream", lineage.path("from"), table, "target", "source");
    tree(out, "downstream", lineage.path("to"), table, "source", "target");
    if (!lineage.path("complete").asBoolean()) {
      out.append(INDENT).append("The lineage is truncated. Increase --depth to see more.\n");
    }
    readers(out, readers);
    return out.toString();
  }

  private static void tree(
      StringBuilder out, String title, JsonNode steps, String table, String near, String far) {
    out.append(INDENT).append(title).append(steps.isEmpty() ? ": none known\n" : ":\n");
    branch(out, INDENT + INDENT, steps, table, near, far, new HashSet<>(Set.of(table)));
  }

  private static void branch(
      StringBuilder out,
      String indent,
      JsonNode steps,
      String table,
      String near,
      String far,
      Set<String> seen) {
    for (JsonNode step : steps) {
      if (!step.path(near).asText().equals(table)) {
        continue;
      }
      String other = step.path(far).asText();
      out.append(indent).append(other);
      if (step.hasNonNull("user")) {
        out.append("  by ")
            .append(step.path("user").asText())
            .append(", ")
            .append(
                Instant.ofEpochMilli(step.path("epochMillis").asLong())
                    .truncatedTo(ChronoUnit.SECONDS));
      }
      out.append('\n');
      columns(out, indent + INDENT, step.path("columns"));
      if (seen.add(other)) {
        branch(out, indent + INDENT, steps, other, near, far, seen);
      }
    }
  }

  private static void columns(StringBuilder out, String indent, JsonNode columns) {
    if (!columns.isArray()) {
      out.append(indent).append("columns: cannot be determined from the statement\n");
    }
    for (JsonNode column : columns) {
      out.append(indent)
          .append(column.path("column").asText())
          .append(" ← ")
          .append(
              StreamSupport.stream(column.path("from").spliterator(), false)
                  .map(JsonNode::asText)
                  .collect(Collectors.joining(", ")))
          .append('\n');
    }
  }

  private static void readers(StringBuilder out, JsonNode readers) {
    out.append(INDENT)
        .append("read ")
        .append(times(readers.path("reads").asLong()))
        .append(" in ")
        .append(readers.path("days").asInt())
        .append(" days\n");
    for (JsonNode each : readers.path("objects")) {
      out.append(INDENT + INDENT)
          .append(each.path("kind").asText())
          .append(" \"")
          .append(each.path("title").asText())
          .append('"')
          .append(each.hasNonNull("reads") ? "  " + times(each.path("reads").asLong()) : "")
          .append('\n');
    }
    for (JsonNode each : readers.path("users")) {
      out.append(INDENT + INDENT)
          .append("user ")
          .append(each.path("user").asText())
          .append(INDENT)
          .append(times(each.path("reads").asLong()))
          .append('\n');
    }
  }

  private static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }
}
