package dev.weir.engine.execution.explain;

import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.execution.hot.HotDatabase;
import dev.weir.engine.execution.scan.StreamedTable;
import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Matches the scan operators of a plan to the tables and columns that they read. Each instance
 * handles one plan.
 */
final class ScanMatcher {

  private final List<TableRead> tables;
  private final List<TableRead> unmatched;

  ScanMatcher(Collection<TableRead> tables) {
    this.tables = List.copyOf(tables);
    this.unmatched = new ArrayList<>(tables);
  }

  /** Returns whether a plan leaf reads a table, from Parquet files or from the hot tier. */
  static boolean isTable(PlanNode node) {
    return (node.name().equals("READ_PARQUET") && !isRollup(node))
        || isHot(node)
        || isStreamed(node);
  }

  /** Returns whether a plan leaf reads a table that does not fit in the file cache. */
  static boolean isStreamed(PlanNode node) {
    return node.name().equals(StreamedTable.OPERATOR);
  }

  /** Returns whether a plan leaf reads a rollup's files. */
  static boolean isRollup(PlanNode node) {
    return node.strings("Projections").stream()
        .anyMatch(column -> column.startsWith(RollupShape.PREFIX));
  }

  /** Returns whether a plan leaf reads a hot tier table. */
  static boolean isHot(PlanNode node) {
    return node.strings("Table").stream().anyMatch(HotDatabase::isRelation);
  }

  /**
   * Returns the table that a scan reads, or null if none matches. Must be called only once per
   * scan.
   */
  @Nullable TableRead claim(PlanNode scan) {
    if (isHot(scan)) {
      String relation = scan.strings("Table").getFirst();
      return tables.stream()
          .filter(read -> read.hot() != null && read.hot().relation().equals(relation))
          .findFirst()
          .orElse(null);
    }
    if (isStreamed(scan)) {
      return tables.stream()
          .filter(read -> read.streamed() != null)
          .filter(
              read ->
                  scan.strings("Projections").stream()
                      .allMatch(
                          column ->
                              column.equals(StreamedTable.NO_COLUMN) || read.find(column) != null))
          .findFirst()
          .orElse(null);
    }
    // An executed plan lists its file names.
    String files = String.join(", ", scan.strings("Filename(s)"));
    if (!files.isEmpty()) {
      return tables.stream().filter(read -> read.hasFile(files)).findFirst().orElse(null);
    }
    List<String> projected = scan.strings("Projections");
    for (TableRead read : unmatched) {
      if (read.streamed() == null
          && projected.stream().allMatch(column -> read.find(column) != null)) {
        if (unmatched.size() > 1) {
          unmatched.remove(read);
        }
        return read;
      }
    }
    // A table has several scans if its files differ in their columns or deletes.
    return tables.stream()
        .filter(read -> read.hot() == null && read.streamed() == null)
        .filter(read -> projected.stream().allMatch(column -> read.find(column) != null))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the columns that a scan projects or filters on. A nested field is omitted if its
   * enclosing column is already in the list.
   */
  static List<NestedField> columns(PlanNode scan, TableRead read) {
    Set<NestedField> used = new LinkedHashSet<>();
    for (String column : scan.strings("Projections")) {
      NestedField field = read.find(column);
      if (field != null) {
        used.add(field);
      }
    }
    for (String filter : scan.strings("Filters")) {
      String text = withoutStrings(filter);
      String folded = text.toLowerCase(Locale.ROOT);
      TypeUtil.indexByName(read.table().schema().asStruct())
          .forEach(
              (name, id) -> {
                if (folded.contains(name.toLowerCase(Locale.ROOT)) && isNamed(text, name)) {
                  used.add(read.table().schema().findField(id));
                }
              });
    }
    return used.stream().filter(field -> used.stream().noneMatch(read.encloses(field))).toList();
  }

  /**
   * Returns whether the text of a filter references the column. {@code s.x} counts as a reference
   * to the nested field, not to the column {@code s}.
   */
  private static boolean isNamed(String filter, String column) {
    return Pattern.compile(
            "(?<![\\p{L}\\p{N}_.])" + Pattern.quote(column) + "(?![\\p{L}\\p{N}_]|\\.[\\p{L}_])",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
        .matcher(filter)
        .find();
  }

  private static String withoutStrings(String filter) {
    return EditedText.replaceTokens(
        filter, token -> token.kind() == Token.Kind.STRING ? "''" : null);
  }
}
