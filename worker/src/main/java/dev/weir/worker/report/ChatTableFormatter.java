package dev.weir.worker.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats the first rows of a query result as a monospaced table for chat messages. */
final class ChatTableFormatter {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int ROWS_MAX = ReportReader.CHAT_ROWS;
  private static final int COLUMNS_MAX = 5;
  private static final int CELL_CHARS_MAX = 24;
  private static final String GAP = "  ";
  private static final Pattern NUMBER_OR_TIMESTAMP = Pattern.compile("[-+.:\\deETZ]{1,48}");

  private ChatTableFormatter() {}

  /**
   * Returns the header and the first rows, or an empty list unless the report is a single table.
   */
  static List<String> of(ReportRows report) {
    if (!report.flow() || report.charts().size() != 1) {
      return List.of();
    }
    ChartRows rows = report.charts().values().iterator().next();
    int columns = Math.min(COLUMNS_MAX, rows.columns().size());
    if (columns == 0) {
      return List.of();
    }
    List<List<String>> cells = new ArrayList<>();
    cells.add(rows.columns().subList(0, columns).stream().map(c -> truncate(c.name())).toList());
    long rest = 0;
    try (MappingIterator<JsonNode> all = JSON.readerFor(JsonNode.class).readValues(rows.rows())) {
      while (cells.size() <= ROWS_MAX && all.hasNext()) {
        JsonNode row = all.next();
        List<String> line = new ArrayList<>();
        for (int i = 0; i < columns; i++) {
          line.add(cell(row.get(i)));
        }
        cells.add(line);
      }
      for (; all.hasNext(); all.next()) {
        rest++;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> lines = new ArrayList<>(cells.stream().map(line -> line(line, cells)).toList());
    int shown = cells.size() - 1;
    if (rows.truncated()) {
      lines.add(rows.describeFirst(shown));
    } else if (rest > 0) {
      lines.add(String.format(Locale.ROOT, "first %d of %,d rows", shown, shown + rest));
    }
    if (columns < rows.columns().size()) {
      lines.add("first " + columns + " of " + rows.columns().size() + " columns");
    }
    return lines;
  }

  private static String line(List<String> line, List<List<String>> all) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < line.size(); i++) {
      int column = i;
      int width = all.stream().mapToInt(each -> each.get(column).length()).max().orElse(0);
      text.append(line.get(i)).repeat(' ', width - line.get(i).length()).append(GAP);
    }
    return text.toString().stripTrailing();
  }

  /** Formats a cell, truncating only text because a truncated number would be misleading. */
  private static String cell(JsonNode value) {
    if (value.isNull()) {
      return "";
    }
    String text = value.isContainerNode() ? value.toString() : value.asText();
    return NUMBER_OR_TIMESTAMP.matcher(text).matches() ? text : truncate(text);
  }

  private static String truncate(String text) {
    String line = text.replaceAll("\\s+", " ");
    return line.codePointCount(0, line.length()) <= CELL_CHARS_MAX
        ? line
        : line.substring(0, line.offsetByCodePoints(0, CELL_CHARS_MAX - 1)) + "…";
  }
}
