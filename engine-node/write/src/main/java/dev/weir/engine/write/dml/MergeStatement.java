package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.MergeClause;
import dev.weir.engine.analyzer.command.MergeClause.Match;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.types.SqlTypeNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A MERGE, bound to the table's current layout. Immutable.
 *
 * <p>Its query has one branch for each kind of WHEN clause: a join for MATCHED and an anti join for
 * each kind of NOT MATCHED. As in DuckDB, a clause therefore sees only the columns of the rows that
 * exist, and {@code WHEN NOT MATCHED THEN INSERT VALUES (id)} is not ambiguous.
 */
final class MergeStatement implements RowChanges {
  private final DataCommand.Merge merge;
  private final TableLayout layout;

  /** The rows that the caller may update or delete. */
  private final TargetReference target;

  /** All visible rows, because a source row that matches one of them must not be inserted. */
  private final TargetReference visible;

  private final MergeSource source;
  private final SessionOpener sessions;

  /** The source's column names; empty unless a clause or a parameter type depends on them. */
  private final List<String> sourceColumns;

  MergeStatement(
      Relation relation,
      DataCommand.Merge merge,
      TableLayout layout,
      SessionOpener sessions,
      QueryContext context) {
    this.merge = merge;
    this.layout = layout;
    this.sessions = sessions;
    this.source = MergeSource.of(merge, sessions, context);
    SqlSlice joined = source.materialized() ? null : merge.source();
    // RowPolicyCheck has required that all actions have the same row filter.
    Privilege change =
        Stream.of(Privilege.UPDATE, Privilege.DELETE)
            .filter(merge.privileges()::contains)
            .findFirst()
            .orElse(Privilege.SELECT);
    this.target = TargetReference.of(relation, change, merge.alias(), joined);
    this.visible = TargetReference.of(TableAccess.identifier(relation), merge.alias(), joined);
    boolean copies =
        merge.clauses().stream().anyMatch(each -> each.action() instanceof MergeClause.CopyRow);
    this.sourceColumns =
        copies || !source.bareParameters().isEmpty()
            ? source.columns(merge.with(), sessions, context)
            : List.of();
  }

  @Override
  public boolean writesRows() {
    return merge.clauses().stream().anyMatch(each -> each.inserts() || each.updates());
  }

  @Override
  public Isolation isolation(Table table, long references) {
    long generated = merge.clauses().stream().map(MergeClause::match).distinct().count();
    boolean readsAbsence =
        merge.clauses().stream()
            .anyMatch(
                each ->
                    each.match() == Match.NOT_MATCHED_BY_SOURCE
                        || (each.inserts() && !joinsOnKey(each)));
    return Isolation.of(readsAbsence || references > generated)
        .overriddenBy(table, TableProperties.MERGE_ISOLATION_LEVEL);
  }

  /** Returns whether the key check finds a matching row that was inserted concurrently. */
  private boolean joinsOnKey(MergeClause insert) {
    return !layout.keyColumns().isEmpty()
        && layout.keyColumns().stream().allMatch(key -> joinsOn(key, insert));
  }

  /** Returns whether the join equates the column with the value that the clause inserts into it. */
  private boolean joinsOn(String key, MergeClause insert) {
    SqlSlice value = values(insert).get(key);
    String copied = copiedColumns(insert).get(key);
    ComposedSql sql = new ComposedSql().add("SELECT ");
    if (copied != null) {
      sql.add(source.column(copied));
    } else if (value != null && !value.isDefault()) {
      sql.add("(").add(value).add("\n)");
    } else {
      return false;
    }
    if (merge.on() != null) {
      sql.add(" WHERE (").add(merge.on()).add("\n)");
    }
    Query.Select select = (Query.Select) sql.parse(sessions);
    Expr inserted = select.items().getFirst();
    return select.where() == null
        ? merge.using().stream().anyMatch(key::equalsIgnoreCase)
            && key.equalsIgnoreCase(columnName(inserted, source.alias()))
        : equates(select.where(), key, inserted);
  }

  private boolean equates(Expr condition, String key, Expr inserted) {
    if (!(condition instanceof Expr.Operation(_, Operator operator, List<Expr> operands))) {
      return false;
    }
    if (operator == Operator.AND) {
      return operands.stream().anyMatch(each -> equates(each, key, inserted));
    }
    return (operator == Operator.EQUAL || operator == Operator.NOT_DISTINCT_FROM)
        && operands.stream().map(Expr::unwidened).anyMatch(each -> isTargetColumn(each, key))
        && operands.stream()
            .map(Expr::unwidened)
            .anyMatch(each -> !isTargetColumn(each, key) && isSameValue(each, inserted));
  }

  private boolean isTargetColumn(Expr expression, String column) {
    return column.equalsIgnoreCase(
        columnName(expression, Objects.requireNonNullElse(merge.alias(), merge.table().name())));
  }

  private boolean isSameValue(Expr first, Expr second) {
    String name = columnName(first, source.alias());
    return first.isSameAs(second)
        || (name != null && name.equalsIgnoreCase(columnName(second, source.alias())));
  }

  /** Returns the name of a column that is unqualified or belongs to {@code table}, or else null. */
  private static @Nullable String columnName(Expr expression, @Nullable String table) {
    return expression instanceof Expr.Column(_, List<String> path)
            && (path.size() == 1 || path.get(path.size() - 2).equalsIgnoreCase(table))
        ? path.getLast()
        : null;
  }

  @Override
  public boolean changesKey() {
    return merge.clauses().stream()
        .anyMatch(
            each ->
                each.inserts()
                    || (each.updates()
                        && layout.keyColumns().stream().anyMatch(key -> assigns(each, key))));
  }

  private boolean assigns(MergeClause clause, String column) {
    return values(clause).containsKey(column) || copiedColumns(clause).containsKey(column);
  }

  @Override
  public List<@Nullable String> changedColumns() {
    return ChangeStatement.changedColumns(layout, writesRows());
  }

  @Override
  public WeirException changedTwice(DuplicateKey key) {
    return new WeirException(
        ErrorCode.VALUE_ERROR,
        "the MERGE would change the row with " + key + " twice: it matches several source rows",
        "Nothing was written. Keep one source row for each target row, for example with QUALIFY"
            + " row_number() OVER (PARTITION BY …) = 1, or make the ON condition more specific.");
  }

  @Override
  public ComposedSql query() {
    ComposedSql query = source.begin(merge.with());
    String select =
        IntStream.range(0, changedColumns().size())
            .mapToObj(i -> "weir_change.c" + i)
            .collect(Collectors.joining(", ", "SELECT ", " FROM ("));
    String union = "";
    for (Match match : Match.values()) {
      List<MergeClause> clauses =
          merge.clauses().stream().filter(each -> each.match() == match).toList();
      if (!clauses.isEmpty()) {
        addChoice(query.add(union + select), clauses);
        addJoin(query, match).add(")");
        union = " UNION ALL ";
      }
    }
    return query;
  }

  /**
   * Appends a select list that yields the change of the first clause whose condition holds. A list
   * with no or one element is unnested instead of filtering the rows, because DuckDB would push a
   * filter below the join and evaluate the values for rows that the clause does not apply to.
   */
  private void addChoice(ComposedSql query, List<MergeClause> clauses) {
    query.add("SELECT unnest(CASE");
    for (MergeClause clause : clauses) {
      if (clause.condition() == null) {
        query.add(" WHEN true THEN ");
      } else {
        query.add(" WHEN (").add(clause.condition()).add("\n) THEN ");
      }
      if (clause.action() instanceof MergeClause.Skip) {
        query.add("NULL");
      } else {
        addChange(query, clause);
      }
    }
    if (clauses.stream().allMatch(each -> each.action() instanceof MergeClause.Skip)) {
      // Gives the expression its type.
      addChange(query.add(" WHEN false THEN "), clauses.getFirst());
    }
    query.add(" END) AS weir_change");
  }

  /** Appends a list with one struct, whose fields are the result columns of {@link #query}. */
  private void addChange(ComposedSql query, MergeClause clause) {
    query.add("[struct_pack(c0 := ");
    if (clause.action() instanceof MergeClause.Fail fail) {
      MergeErrors.addFailure(query, merge.clauses().indexOf(clause), fail);
    } else {
      query.add(Integer.toString(clause.inserts() ? INSERT : clause.updates() ? UPDATE : DELETE));
    }
    int position = 1;
    boolean hasOldRow = clause.updates() || clause.deletes();
    for (String name : layout.identityColumns()) {
      query.add(", c" + position++ + " := CAST(" + (hasOldRow ? target.column(name) : "NULL"));
      query.add(" AS " + SqlTypeNames.of(layout.column(name).type()) + ")");
    }
    if (writesRows()) {
      addNewRow(query, clause, position);
    }
    query.add(")]");
  }

  // Without the casts, CASE and UNION would coerce the values of all clauses to a common type.
  private void addNewRow(ComposedSql query, MergeClause clause, int firstPosition) {
    Map<String, SqlSlice> values = values(clause);
    Map<String, String> copied = copiedColumns(clause);
    int position = firstPosition;
    for (Types.NestedField field : layout.schema().columns()) {
      query.add(", c" + position++ + " := CAST(");
      SqlSlice value = values.get(field.name());
      String sourceColumn = copied.get(field.name());
      if (value == null ? sourceColumn != null : !value.isDefault()) {
        layout.requireAssignable(field.name());
      }
      if (value != null) {
        query.addValue(value, field, layout);
      } else if (sourceColumn != null) {
        query.addGiven(field, layout, () -> query.add(source.column(sourceColumn)));
      } else if (clause.inserts()) {
        query.add(layout.defaultSql(field));
      } else {
        query.add(clause.updates() ? target.column(field.name()) : "NULL");
      }
      query.add(" AS " + layout.types().inputName(field) + ")");
    }
  }

  private ComposedSql addJoin(ComposedSql query, Match match) {
    query.add(" FROM ");
    switch (match) {
      case MATCHED -> source.addTo(query.add(target.table() + " JOIN "));
      case NOT_MATCHED -> source.addTo(query).add(" ANTI JOIN " + visible.table());
      case NOT_MATCHED_BY_SOURCE -> source.addTo(query.add(target.table() + " ANTI JOIN "));
    }
    return merge.on() == null
        ? query.add(" USING (" + SqlText.names(merge.using()) + ")")
        : query.add(" ON (").add(merge.on()).add("\n)");
  }

  /**
   * Returns the table column that each parameter of the source is meant for, by parameter index. A
   * source column is meant for the column that a clause writes it to, or else for the column with
   * its name.
   */
  Map<Integer, String> sourceParameters() {
    Map<String, String> targets = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    layout.schema().columns().forEach(field -> targets.put(field.name(), field.name()));
    for (MergeClause clause : merge.clauses()) {
      copiedColumns(clause).forEach((column, from) -> targets.put(from, column));
      values(clause)
          .forEach(
              (column, value) -> {
                List<Token> name = value.outerTokens();
                if (name.size() == 1 || (name.size() == 3 && name.get(1).isSymbol('.'))) {
                  targets.put(name.getLast().value(), column);
                }
              });
    }
    Map<Integer, String> columns = new HashMap<>();
    source
        .bareParameters()
        .forEach(
            (index, position) -> {
              if (position < sourceColumns.size()
                  && targets.containsKey(sourceColumns.get(position))) {
                columns.put(index, targets.get(sourceColumns.get(position)));
              }
            });
    return columns;
  }

  /** Returns the expressions that a clause specifies, by exact column name. */
  Map<String, SqlSlice> values(MergeClause clause) {
    return switch (clause.action()) {
      case MergeClause.Update update -> ChangeStatement.values(update.assignments(), layout);
      case MergeClause.Insert insert when !insert.values().isEmpty() ->
          byColumn(insert.columns(), insert.values());
      default -> Map.of();
    };
  }

  /** Returns the source columns that a clause without values takes, by exact column name. */
  private Map<String, String> copiedColumns(MergeClause clause) {
    return clause.action() instanceof MergeClause.CopyRow copy
        ? byColumn(copy.byName() ? sourceColumns : List.of(), sourceColumns)
        : Map.of();
  }

  private <T> Map<String, T> byColumn(List<String> listed, List<T> values) {
    List<String> columns = InsertColumns.of(listed, layout);
    if (columns.size() != values.size()) {
      throw InsertColumns.mismatch(values.size(), columns);
    }
    return IntStream.range(0, columns.size())
        .boxed()
        .collect(Collectors.toMap(columns::get, values::get));
  }
}
