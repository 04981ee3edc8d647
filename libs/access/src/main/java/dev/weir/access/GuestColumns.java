package dev.weir.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.sql.SqlText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names under which a guest sees the result columns of one chart. DuckDB names a column without
 * an alias after its SQL, also inside a view, so such names are recognized by their form and
 * replaced by numbered labels. The columns that the chart refers to are numbered first, so that its
 * definition and its rows agree across requests. Not thread-safe, except for {@link #UNCHANGED}.
 */
public final class GuestColumns {
  /** Replaces no name. */
  public static final GuestColumns UNCHANGED = new GuestColumns(null);

  /** DuckDB prints operators in parentheses, and no space before an argument list or subscript. */
  private static final Pattern EXPRESSION =
      Pattern.compile(
          "(?s)\\S[(\\[]|^['{]|^CASE .* END| COLLATE |^\\(.*(\\)\\.| [-+*/%<>=!~&|^@]+ |!\\))"
              + "|^\\(.*\\b(SELECT|FROM|VALUES|NOT|AND|OR|IS|IN|LIKE|ILIKE) ");

  /** A name such as {@code sum(amount)} or {@code Price($)} only describes the shown field. */
  private static final Pattern SINGLE_FIELD =
      Pattern.compile(
          "[^.'\"(\\[{]+[(\\[](?:DISTINCT )?\"?([^.,:'\"()\\[\\]{]*)\"?[)\\]][^.'\"(\\[{]*");

  private static final Pattern WORD = Pattern.compile("(?U)\\w+");

  private static final String BEFORE_TABLE =
      "(?iU)\\b(FROM|JOIN)\\s+([\\w\".]+(\\s+\\w+){0,2}\\s*,\\s*){0,20}[\\w\".]*\\b";

  private final @Nullable String sql;
  private final Map<String, String> labels = new HashMap<>();
  private int lastNumber;

  private GuestColumns(@Nullable String sql) {
    this.sql = sql == null ? null : sql.toLowerCase(Locale.ROOT);
  }

  /**
   * Replaces the column names in a chart's definition, in place, and returns the mapping for its
   * rows.
   */
  public static GuestColumns redact(Caller caller, JsonNode chart, String sql) {
    if (!caller.hasGuestName() || chart.hasNonNull("structuredQuery")) {
      return UNCHANGED;
    }
    GuestColumns names = new GuestColumns(sql);
    JsonNode encoding = chart.path("encoding");
    encoding.properties().stream()
        .map(Map.Entry::getKey)
        .sorted()
        .toList()
        .forEach(channel -> names.replace(encoding, channel));
    chart.path("columns").forEach(column -> names.replace(column, "name"));
    names.replace(chart.path("crossFilter"), "field");
    chart.at("/display/measures").forEach(style -> names.replace(style, "column"));
    chart.at("/display/cellColors").forEach(colors -> names.replace(colors, "column"));
    return names;
  }

  /** Returns the columns of the chart's result as its viewer sees them. */
  public List<ResultColumn> apply(List<ResultColumn> columns) {
    return sql == null
        ? columns
        : columns.stream()
            .map(column -> new ResultColumn(label(column.name()), column.type(), column.nullable()))
            .toList();
  }

  private void replace(JsonNode parent, String field) {
    JsonNode value = parent.path(field);
    if (value instanceof ArrayNode names) {
      for (int i = 0; i < names.size(); i++) {
        names.set(i, label(names.get(i).asText()));
      }
    } else if (value.isTextual()) {
      ((ObjectNode) parent).put(field, label(value.asText()));
    }
  }

  private String label(String name) {
    return isSql(name) ? labels.computeIfAbsent(name, absent -> nextLabel()) : name;
  }

  /** Skips the labels that the chart's SQL uses for other columns. */
  private String nextLabel() {
    String label;
    do {
      lastNumber++;
      label = "Expression " + lastNumber;
    } while (isQuoted(label));
    return label;
  }

  /** Ignores case, as DuckDB does. Marks refer to quoted names, which must therefore remain. */
  private boolean isQuoted(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return sql.contains(SqlText.name(folded)) || sql.contains(SqlText.string(folded));
  }

  private boolean isSql(String name) {
    if (!EXPRESSION.matcher(name).find() || isQuoted(name)) {
      return false;
    }
    // A period before a space ends an abbreviation; it does not qualify a column.
    Matcher field = SINGLE_FIELD.matcher(name.replace(". ", " "));
    return !field.matches()
        || name.contains("SELECT ")
        || WORD.matcher(field.group(1)).results().anyMatch(word -> isTable(word.group()));
  }

  /** The name of a table is also an expression, for its whole row. */
  private boolean isTable(String name) {
    return Pattern.compile(BEFORE_TABLE + Pattern.quote(name) + "\\b").matcher(sql).find();
  }
}
