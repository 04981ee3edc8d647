package dev.weir.worker.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.report.AlertCondition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a report's alert condition.
 *
 * @param holds whether the condition is true for any row
 * @param text human-readable description, such as {@code 0.34, above 0.3}
 */
record Alert(boolean holds, String text) {
  /** Maximum number of rows that a condition's query may return. */
  static final int ROWS_MAX = 100_000;

  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int DIGITS = 4;
  private static final Pattern NUMERIC =
      Pattern.compile("U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL\\([\\d, ]+\\)");

  /**
   * Evaluates the result of the condition's query.
   *
   * @throws WeirException RESULT_TOO_LARGE if it is truncated, because some rows would not be
   *     checked
   */
  static Alert of(AlertCondition condition, QueryHandle result) {
    QueryStatus status = result.status();
    if (status.stats().truncated()) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          String.format(
              Locale.ROOT,
              "The condition's query exceeds the limit of %,d rows.",
              status.stats().rowsReturned()),
          "Aggregate in the condition's query, for example with max() or min().");
    }
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    try {
      result.writeJsonRows(0, ROWS_MAX, rows);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return of(condition, status.columns(), rows.toString(StandardCharsets.UTF_8));
  }

  /**
   * Compares the numeric column of every row with the threshold, skipping NULLs.
   *
   * @param rows the rows as JSON
   * @throws WeirException TYPE_MISMATCH if a value is not a number or several columns are numeric
   */
  static Alert of(AlertCondition condition, List<ResultColumn> columns, String rows) {
    int column = valueColumn(columns);
    JsonNode all;
    try {
      all = JSON.readTree(rows);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the condition's rows are not valid JSON", e);
    }
    Alert shown = null;
    int shownRow = 0;
    int holding = 0;
    for (int row = 0; row < all.size(); row++) {
      JsonNode cell = all.get(row).get(column);
      if (cell.isNull()) {
        continue;
      }
      Alert alert = compare(condition, cell, all.size() == 1 ? "" : " in row " + (row + 1));
      if (shown == null || (alert.holds() && !shown.holds())) {
        shown = alert;
        shownRow = row + 1;
      }
      holding += alert.holds() ? 1 : 0;
    }
    if (shown == null) {
      return new Alert(false, "no value");
    }
    // Describe only the compared value. Recipients may not be authorized to read the row's other
    // columns.
    return all.size() == 1
        ? shown
        : new Alert(
            shown.holds(),
            String.format(
                Locale.ROOT,
                "The condition holds for %,d of %,d rows; row %,d: %s",
                holding,
                all.size(),
                shownRow,
                shown.text()));
  }

  /**
   * Returns the index of the only numeric column, or else the first column, which may hold numeric
   * strings.
   */
  private static int valueColumn(List<ResultColumn> columns) {
    List<Integer> numeric =
        IntStream.range(0, columns.size())
            .filter(i -> NUMERIC.matcher(columns.get(i).type()).matches())
            .boxed()
            .toList();
    if (numeric.size() > 1) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "The condition's query returns several numeric columns ("
              + numeric.stream().map(i -> columns.get(i).name()).collect(Collectors.joining(", "))
              + "), but a condition compares one.",
          "Select only the column to compare, or cast the other numeric columns to VARCHAR.");
    }
    return numeric.isEmpty() ? 0 : numeric.getFirst();
  }

  private static Alert compare(AlertCondition condition, JsonNode cell, String where) {
    BigDecimal threshold = BigDecimal.valueOf(condition.threshold());
    BigDecimal value = number(cell);
    if (value != null) {
      String text = shortened(value, threshold).stripTrailingZeros().toPlainString();
      return describe(condition, text, value.compareTo(threshold));
    }
    return switch (cell.asText()) {
      case "Infinity" -> describe(condition, "Infinity", 1);
      case "-Infinity" -> describe(condition, "-Infinity", -1);
      default ->
          throw new WeirException(
              ErrorCode.TYPE_MISMATCH,
              "The condition's query returns \"%s\"%s, which is not a number."
                  .formatted(cell.asText(), where),
              "Make the condition's query return a number, or NULL for rows to skip.");
    };
  }

  /**
   * Evaluates and describes one comparison.
   *
   * @param order the value compared with the threshold, as returned by {@code compareTo}
   */
  private static Alert describe(AlertCondition condition, String text, int order) {
    String than = BigDecimal.valueOf(condition.threshold()).stripTrailingZeros().toPlainString();
    return switch (condition.operator()) {
      case ABOVE -> new Alert(order > 0, text + (order > 0 ? ", above " : ", not above ") + than);
      case AT_LEAST ->
          new Alert(order >= 0, text + (order >= 0 ? ", at least " : ", below ") + than);
      case BELOW -> new Alert(order < 0, text + (order < 0 ? ", below " : ", not below ") + than);
      case AT_MOST -> new Alert(order <= 0, text + (order <= 0 ? ", at most " : ", above ") + than);
      case EQUAL -> new Alert(order == 0, text + (order == 0 ? ", equal to " : ", not ") + than);
      case NOT_EQUAL ->
          new Alert(order != 0, text + (order != 0 ? ", not " : ", equal to ") + than);
    };
  }

  /**
   * Rounds the value to four significant digits for display, dropping only decimals. Returns it
   * unrounded if rounding would change its comparison with the threshold.
   */
  private static BigDecimal shortened(BigDecimal value, BigDecimal threshold) {
    int whole = value.precision() - value.scale();
    int decimals = Math.max(0, DIGITS - whole);
    if (value.scale() <= decimals) {
      return value;
    }
    BigDecimal rounded = value.setScale(decimals, RoundingMode.HALF_EVEN);
    return rounded.compareTo(threshold) == value.compareTo(threshold) ? rounded : value;
  }

  private static @Nullable BigDecimal number(JsonNode cell) {
    try {
      return cell.isNumber() || cell.isTextual() ? new BigDecimal(cell.asText()) : null;
    } catch (NumberFormatException e) {
      return null;
    }
  }
}
