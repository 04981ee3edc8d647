package dev.weir.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;

/**
 * Renders rows as aligned text with right-aligned numbers. Long values are truncated only on a
 * terminal, and only if the result has several columns and rows.
 */
public final class TextTable {
  private static final int TERMINAL_WIDTH_MAX = 60;

  private TextTable() {}

  /**
   * Renders a table.
   *
   * @param columns an array of objects with {@code name} and {@code type}
   * @param rows an array of arrays
   * @return newline-terminated lines; the header is present only if there are columns
   */
  public static String render(JsonNode columns, JsonNode rows) {
    return render(columns, rows, Terminal.isInteractive() ? TERMINAL_WIDTH_MAX : Integer.MAX_VALUE);
  }

  /** Renders a table with values truncated to {@code widthMax} characters. */
  static String render(JsonNode columns, JsonNode rows, int widthMax) {
    int count = columns.size();
    int cellWidthMax = count == 1 || rows.size() == 1 ? Integer.MAX_VALUE : widthMax;
    String[][] cells = new String[rows.size() + 1][count];
    int[] widths = new int[count];
    boolean[] numeric = new boolean[count];
    for (int c = 0; c < count; c++) {
      cells[0][c] = columns.get(c).path("name").asText();
      numeric[c] = isNumeric(columns.get(c).path("type").asText());
      for (int r = 0; r < rows.size(); r++) {
        String text = text(rows.get(r).get(c));
        // If the result has only one row, its last cell keeps its line breaks, so that SHOW CREATE
        // output is printed as written.
        boolean keepsLines = rows.size() == 1 && c == count - 1;
        cells[r + 1][c] =
            keepsLines ? text : truncate(text.replace("\n", "⏎").replace("\t", " "), cellWidthMax);
      }
      for (String[] row : cells) {
        widths[c] = Math.max(widths[c], width(row[c]));
      }
    }
    StringBuilder out = new StringBuilder();
    for (int r = 0; r < cells.length; r++) {
      appendRow(out, cells[r], widths, numeric);
      if (r == 0 && count > 0) {
        String[] rule = new String[count];
        Arrays.setAll(rule, c -> "─".repeat(widths[c]));
        appendRow(out, rule, widths, numeric);
      }
    }
    return out.toString();
  }

  private static void appendRow(
      StringBuilder out, String[] cells, int[] widths, boolean[] numeric) {
    StringBuilder line = new StringBuilder();
    for (int c = 0; c < cells.length; c++) {
      String padding = " ".repeat(widths[c] - width(cells[c]));
      line.append(c == 0 ? "" : "  ");
      line.append(numeric[c] ? padding + cells[c] : cells[c] + padding);
    }
    out.append(line.toString().stripTrailing()).append('\n');
  }

  private static boolean isNumeric(String type) {
    return type.matches("(U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL.*)");
  }

  public static String text(JsonNode value) {
    if (value == null || value.isNull()) {
      return "NULL";
    }
    return value.isContainerNode() ? value.toString() : value.asText();
  }

  private static String truncate(String text, int width) {
    return text.length() <= width ? text : text.substring(0, width - 1) + "…";
  }

  /** Returns the terminal width of the widest line. */
  private static int width(String text) {
    return text.lines().mapToInt(TextTable::lineWidth).max().orElse(0);
  }

  /**
   * Approximates the terminal width by counting code points, with wide East Asian characters
   * counted twice.
   */
  private static int lineWidth(String line) {
    return line.codePoints()
        .map(
            point ->
                Character.getType(point) == Character.NON_SPACING_MARK
                    ? 0
                    : Character.isIdeographic(point) || point >= 0x1F300 ? 2 : 1)
        .sum();
  }
}
