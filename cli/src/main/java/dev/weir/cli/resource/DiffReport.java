package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.output.TextTable;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the output of {@code weir diff}, as text or as GitHub Flavored Markdown. */
record DiffReport(PrintStream out, boolean markdown) {
  /** Starts the section of a resource. */
  void resource(String name, String state) {
    out.println(markdown ? "### " + code(name) + " " + state + "\n" : name + " " + state);
  }

  /** Writes lines that may contain users' text. */
  void details(List<String> lines) {
    if (lines.isEmpty()) {
      return;
    }
    String text = String.join("\n", lines);
    String fence = "``" + delimiter(text);
    out.print(markdown ? fence + "text\n" + text + "\n" + fence + "\n\n" : text.indent(2));
  }

  /** Writes the comparison of a chart or measure. */
  void rows(String kind, String name, RowsDifference.Table table) {
    if (!markdown) {
      out.println("  " + kind + " " + name + ": " + table.text().indent(4).strip());
      return;
    }
    out.println(kind + " " + code(name) + ": " + table.summary() + "\n");
    if (!table.rows().isEmpty()) {
      row(table.columns().valueStream().map(column -> column.path("name")));
      out.println("|" + " ---: |".repeat(table.columns().size()));
      table.rows().forEach(values -> row(values.valueStream()));
      out.println();
    }
  }

  private void row(Stream<JsonNode> values) {
    out.println(
        values
            .map(TextTable::text)
            .map(text -> text.matches("[-–0-9.]*") ? text : code(text).replace("|", "\\|"))
            .collect(Collectors.joining(" | ", "| ", " |")));
  }

  /** Returns a code span, in which a value cannot become markup, a link or a mention. */
  private static String code(String text) {
    String padding = text.contains("`") ? " " : "";
    return delimiter(text) + padding + text.replaceAll("\\R", "⏎") + padding + delimiter(text);
  }

  private static String delimiter(String text) {
    int longest =
        Pattern.compile("`+")
            .matcher(text)
            .results()
            .mapToInt(run -> run.group().length())
            .max()
            .orElse(0);
    return "`".repeat(longest + 1);
  }
}
