package dev.weir.engine.execution.explain;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.execution.duckdb.LiveRowFunction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Formats a plan as indented lines. Each instance formats one plan. */
final class PlanFormatter {
  private static final int NUMBER_BYTES = 8;
  private static final double MILLIS_PER_SECOND = 1e3;

  private final List<String> lines = new ArrayList<>();
  private final ScanMatcher scans;
  private final @Nullable BytesReadEstimator bytesRead;
  private final List<ResultColumn> columns;
  private final boolean numbers;

  private boolean top = true;

  /**
   * Creates the formatter.
   *
   * @param tables the tables that the statement reads
   * @param bytesRead estimates the bytes read; null if the plan was not run
   * @param columns the statement's result columns
   * @param numbers whether to print {@code range} as Weir's {@code numbers}, with the column {@code
   *     number}
   */
  PlanFormatter(
      Collection<TableRead> tables,
      @Nullable BytesReadEstimator bytesRead,
      List<ResultColumn> columns,
      boolean numbers) {
    this.scans = new ScanMatcher(tables);
    this.bytesRead = bytesRead;
    this.columns = columns;
    this.numbers = numbers;
  }

  List<String> write(PlanNode root) {
    write(root, 0);
    return lines;
  }

  private void write(PlanNode node, int depth) {
    int next = depth + 1;
    if (node.isProjection()) {
      next = writeProjection(node, depth);
    } else if (node.isScan()) {
      add(depth, scan(node) + runtimeStats(node));
    } else {
      add(depth, operator(node) + runtimeStats(node));
    }
    for (PlanNode child : node.children()) {
      write(child, next);
    }
  }

  /**
   * Writes a projection, with an Expression line below it if it computes values. Returns the depth
   * of its children.
   */
  private int writeProjection(PlanNode node, int depth) {
    List<String> expressions = node.strings("Projections").stream().map(this::named).toList();
    String typed = typed(expressions);
    top = false;
    add(depth, "Projection: " + typed + runtimeStats(node));
    if (PlanSimplifier.isPlain(node)) {
      return depth + 1;
    }
    add(depth + 1, "Expression: " + typed + " (Before Projection)");
    return depth + 2;
  }

  private String typed(List<String> expressions) {
    boolean known = top && expressions.size() == columns.size();
    List<String> typed = new ArrayList<>();
    for (int i = 0; i < expressions.size(); i++) {
      typed.add(
          known
              ? expressions.get(i) + ":" + PlanTypeNames.of(columns.get(i).type())
              : expressions.get(i));
    }
    return String.join(", ", typed);
  }

  private String operator(PlanNode node) {
    String name = node.name();
    if (node.isLimit()) {
      return "Limit: " + list(node, "Limit") + suffix(node, "Offset", ", offset: ");
    }
    if (name.equals("FILTER")) {
      return "Filter: " + LiveRowFunction.describeIn(list(node, "Expression"));
    }
    if (name.contains("JOIN")) {
      top = false;
      return "Join: " + list(node, "Join Type") + suffix(node, "Conditions", " on ");
    }
    if (name.contains("GROUP_BY") || name.contains("AGGREGATE")) {
      top = false;
      return "Aggregate: group by ["
          + list(node, "Groups")
          + "], aggregates ["
          + list(node, "Aggregates")
          + "]";
    }
    if (name.equals("ORDER_BY")) {
      return "Sort: " + list(node, "Order By");
    }
    if (name.equals("TOP_N")) {
      return "Limit: " + list(node, "Top") + ", sort: " + list(node, "Order By");
    }
    return camel(name);
  }

  private String scan(PlanNode node) {
    if (ScanMatcher.isTable(node)) {
      TableRead read = scans.claim(node);
      if (read != null) {
        List<NestedField> used = ScanMatcher.columns(node, read);
        return source(
                read.planned().files().size() + "/" + read.planned().filesTotal(),
                read.types(used),
                read.rows(),
                bytes(node, read, used))
            + ", table: "
            + read.table().name()
            + (read.streamed() == null ? "" : ", streamed")
            + suffix(node, "Filters", ", push_downs: [filters: [", "]]");
      }
    }
    if (ScanMatcher.isRollup(node)) {
      return "ReadRollup" + suffix(node, "Filters", ": push_downs: [filters: [", "]]");
    }
    if (node.name().equals("RANGE")) {
      long rows = Long.parseLong("0" + list(node, "Estimated Cardinality").replaceAll("\\D", ""));
      return source(
          "1",
          Map.of(numbers ? "number" : "range", numbers ? "UInt64" : "Int64"),
          rows,
          rows * NUMBER_BYTES);
    }
    return camel(node.name());
  }

  /** Returns the bytes that an executed scan read, or an upper bound if the scan was not run. */
  private long bytes(PlanNode scan, TableRead read, List<NestedField> used) {
    long counted = bytesRead == null ? -1 : bytesRead.of(scan, read);
    return counted < 0 ? read.bytes(used) : counted;
  }

  private String source(String partitions, Map<String, String> schema, long rows, long bytes) {
    return "ReadDataSource: scan partitions: ["
        + partitions
        + "], scan schema: ["
        + schema.entrySet().stream()
            .map(column -> column.getKey() + ":" + column.getValue())
            .collect(Collectors.joining(", "))
        + "], statistics: [read_rows: "
        + rows
        + ", read_bytes: "
        + bytes
        + "]";
  }

  private String list(PlanNode node, String field) {
    return node.strings(field).stream().map(this::named).collect(Collectors.joining(", "));
  }

  private String suffix(PlanNode node, String field, String prefix) {
    return suffix(node, field, prefix, "");
  }

  private String suffix(PlanNode node, String field, String prefix, String end) {
    String value = list(node, field);
    return value.isEmpty() ? "" : prefix + value + end;
  }

  /**
   * Replaces {@code range} with {@code number} in plan text. Weir's {@code numbers()} table
   * function is a macro over DuckDB's {@code range()}, but users know its column as {@code number}.
   */
  private String named(String text) {
    return numbers
        ? text.replace("CAST(range AS UBIGINT)", "number").replaceAll("\\brange\\b", "number")
        : text;
  }

  private String runtimeStats(PlanNode node) {
    return node.rows() < 0
        ? ""
        : String.format(
            Locale.ROOT, " (rows=%d, %.2f ms)", node.rows(), node.seconds() * MILLIS_PER_SECOND);
  }

  private static String camel(String name) {
    StringBuilder camel = new StringBuilder();
    for (String word : name.split("_")) {
      if (!word.isEmpty()) {
        camel.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
      }
    }
    return camel.toString();
  }

  private void add(int depth, String line) {
    lines.add("  ".repeat(depth) + line);
  }
}
