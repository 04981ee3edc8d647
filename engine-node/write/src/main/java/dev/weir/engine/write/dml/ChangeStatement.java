package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A DELETE (no assignments) or UPDATE, bound to the table's current layout.
 *
 * @param joined the tables after FROM or USING; null if there are none
 * @param rows the parameter rows of a batch execution; null for a single execution
 */
record ChangeStatement(
    Relation relation,
    @Nullable String alias,
    List<Assignment> assignments,
    @Nullable SqlSlice joined,
    @Nullable SqlSlice where,
    DataCommand.@Nullable With with,
    TableLayout layout,
    @Nullable ParameterRows rows)
    implements RowChanges {

  static ChangeStatement of(
      Relation relation,
      DataCommand.Update update,
      TableLayout layout,
      @Nullable ParameterRows rows) {
    return new ChangeStatement(
        relation,
        update.alias(),
        update.assignments(),
        update.from(),
        update.where(),
        update.with(),
        layout,
        rows);
  }

  static ChangeStatement of(
      Relation relation,
      DataCommand.Delete delete,
      TableLayout layout,
      @Nullable ParameterRows rows) {
    return new ChangeStatement(
        relation,
        delete.alias(),
        List.of(),
        delete.using(),
        delete.where(),
        delete.with(),
        layout,
        rows);
  }

  @Override
  public boolean writesRows() {
    return !assignments.isEmpty();
  }

  @Override
  public Isolation isolation(Table table, long references) {
    int generated = joined != null && layout.keyColumns().isEmpty() ? 2 : 1;
    return Isolation.of(references > generated)
        .overriddenBy(
            table,
            writesRows()
                ? TableProperties.UPDATE_ISOLATION_LEVEL
                : TableProperties.DELETE_ISOLATION_LEVEL);
  }

  @Override
  public boolean changesKey() {
    return assignments.stream().anyMatch(each -> layout.isKey(layout.column(each.column())));
  }

  @Override
  public List<@Nullable String> changedColumns() {
    return changedColumns(layout, writesRows());
  }

  /** Implements {@link RowChanges#changedColumns} for any statement. */
  static List<@Nullable String> changedColumns(TableLayout layout, boolean writesRows) {
    List<@Nullable String> columns =
        new ArrayList<>(Collections.nCopies(1 + layout.identityColumns().size(), null));
    if (writesRows) {
      layout.schema().columns().forEach(field -> columns.add(field.name()));
    }
    return columns;
  }

  @Override
  public WeirException changedTwice(DuplicateKey key) {
    if (assignments.stream().anyMatch(each -> unnests(each.value()))) {
      return new WeirException(
          ErrorCode.VALUE_ERROR,
          "the UPDATE would give the row with " + key + " several values",
          "Nothing was written. Assign one element of the list instead of using UNNEST.");
    }
    if (joined == null || !writesRows()) {
      return RowChanges.super.changedTwice(key);
    }
    return new WeirException(
        ErrorCode.VALUE_ERROR,
        "the UPDATE would give the row with "
            + key
            + " different values: it matches several rows of the FROM clause",
        "Nothing was written. Keep one match for each row, for example with GROUP BY in a"
            + " subquery, or make the WHERE condition more specific.");
  }

  private static boolean unnests(SqlSlice value) {
    return value.outerTokens().stream().anyMatch(token -> token.isWord("UNNEST"));
  }

  @Override
  public ComposedSql query() {
    ComposedSql query = new ComposedSql(rows).add(with);
    query.add("SELECT " + (writesRows() ? UPDATE : DELETE));
    TargetReference target =
        TargetReference.of(
            relation, writesRows() ? Privilege.UPDATE : Privilege.DELETE, alias, joined);
    return joined == null ? addFiltered(query, target) : addJoined(query, target, joined);
  }

  private ComposedSql addFiltered(ComposedSql query, TargetReference target) {
    String identity =
        layout.identityColumns().stream()
            .map(column -> stored(target, column))
            .collect(Collectors.joining(", "));
    addNewRow(query.add(", " + identity), target);
    if (rows == null) {
      return addWhere(query.add(" FROM " + target.table()));
    }
    query.add(", " + ParameterRows.NUMBER + " FROM " + target.table() + ", " + rows.placeholder());
    // Emulates sequential execution: if two parameter rows match the same table row, the later one
    // wins.
    return addWhere(query)
        .add(" QUALIFY " + ParameterRows.NUMBER + " = max(" + ParameterRows.NUMBER + ")")
        .add(" OVER (PARTITION BY " + identity + ")");
  }

  /**
   * Matches that give a row the same values count once. Matches with different values remain
   * separate result rows, which the executor rejects.
   */
  private ComposedSql addJoined(ComposedSql query, TargetReference target, SqlSlice tables) {
    List<String> identity = layout.identityColumns();
    int count = changedColumns().size() - 1;
    List<String> names = IntStream.range(0, count).mapToObj(i -> "c" + i).toList();
    names.forEach(column -> query.add(", weir_matches." + column));
    query.add(" FROM (SELECT DISTINCT ");
    query.add(
        identity.stream().map(column -> stored(target, column)).collect(Collectors.joining(", ")));
    addNewRow(query, target);
    addWhere(query.add(" FROM " + target.table() + ", ").add(tables).add("\n"));
    query.add(") AS weir_matches(" + String.join(", ", names) + ")");
    if (!layout.keyColumns().isEmpty()) {
      return query;
    }
    // DISTINCT has also merged identical rows of the table, so join the table to count each copy.
    TargetReference copies =
        TargetReference.of(TableAccess.identifier(relation), "weir_copies", null);
    return query.add(
        IntStream.range(0, identity.size())
            .mapToObj(
                i -> stored(copies, identity.get(i)) + " IS NOT DISTINCT FROM weir_matches.c" + i)
            .collect(Collectors.joining(" AND ", " JOIN " + copies.table() + " ON ", "")));
  }

  /** Rows are identified by stored values, because equal intervals can be stored differently. */
  private String stored(TargetReference target, String column) {
    return layout.types().asStored(layout.column(column), target.column(column));
  }

  private void addNewRow(ComposedSql query, TargetReference target) {
    if (!writesRows()) {
      return;
    }
    Map<String, SqlSlice> values = values(assignments, layout);
    for (Types.NestedField field : layout.schema().columns()) {
      SqlSlice value = values.get(field.name());
      query.add(", ");
      if (value == null) {
        query.add(target.column(field.name()));
      } else {
        query.addValue(value, field, layout);
      }
    }
  }

  private ComposedSql addWhere(ComposedSql query) {
    return where == null ? query : query.add(" WHERE (").add(where).add("\n)");
  }

  /** Returns the assigned expressions by exact column name. */
  static Map<String, SqlSlice> values(List<Assignment> assignments, TableLayout layout) {
    Map<String, SqlSlice> values = new LinkedHashMap<>();
    for (Assignment assignment : assignments) {
      String column = layout.column(assignment.column()).name();
      layout.requireAssignable(column);
      if (values.put(column, assignment.value()) != null) {
        throw assignment
            .value()
            .statement()
            .error(
                ErrorCode.SYNTAX_ERROR,
                assignment.offset(),
                assignment.column().length(),
                "the column " + column + " is assigned twice",
                "Remove one of the assignments.");
      }
    }
    return values;
  }
}
