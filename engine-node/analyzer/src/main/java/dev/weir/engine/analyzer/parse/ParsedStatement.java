package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.SourcePosition;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A query that has been parsed and passed the allow-list checks. Immutable.
 *
 * @param sql the original text
 * @param mode whether to run or explain the query
 * @param text the text for DuckDB, before table names are rewritten
 * @param root the query's syntax tree
 * @param tables every table reference by its syntax tree node, unordered and excluding common table
 *     expressions; also every call of a macro
 * @param repeatable whether the same data always yields the same result
 * @param usesNumbers whether the query calls {@code numbers} or {@code numbers_mt}
 * @param userNames the expressions that may return the caller's name: a call such as {@code
 *     user()}, or a name such as {@code user}, which can also be a column
 * @param fingerprint equal for statements that differ only in whitespace, comments and keyword case
 * @param treeBytes size of the syntax tree, for cache weights
 */
public record ParsedStatement(
    String sql,
    Dialect.Mode mode,
    EditedText text,
    Query root,
    Map<Node, TableReference> tables,
    boolean repeatable,
    boolean usesNumbers,
    Set<String> userNames,
    String fingerprint,
    int treeBytes) {

  /** Returns whether any PIVOT lacks a value list. */
  public boolean hasUnknownPivots() {
    return text.text().contains(PivotLists.UNKNOWN);
  }

  /** Returns the text for DuckDB of a statement that was parsed as {@code "SELECT " + sql}. */
  public String selectedSql() {
    return text.text().substring("SELECT ".length());
  }

  /** Returns the table references without their syntax tree nodes. */
  public List<TableReference> references() {
    return List.copyOf(tables.values());
  }

  /** Maps a range of the edited text to its position in the text that the user wrote. */
  public SourcePosition position(int start, int length) {
    int from = text.toOriginal(start);
    return new SourceText(sql).position(from, Math.max(from, text.toOriginal(start + length)));
  }
}
