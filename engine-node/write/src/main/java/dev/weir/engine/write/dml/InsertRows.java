package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.ValuesList;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.source.CastFailures;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * The source query of an INSERT, rewritten so that each value in a VALUES list is cast directly to
 * its column's type instead of to the common type of all rows, and so that DEFAULT becomes the
 * column's default. Immutable.
 */
public final class InsertRows {
  /**
   * If all literals of a column in a VALUES list match the same one of these patterns (all strings
   * or all integers), they need no individual casts, because their common type loses nothing.
   */
  private static final List<Pattern> UNIFORM_LITERALS =
      List.of(Pattern.compile("(?i)null|'[^']*+'"), Pattern.compile("(?i)null|-?[0-9]{1,18}"));

  private final DataCommand.Insert insert;
  private final TableLayout layout;
  private final SqlSlice query;
  private final @Nullable ValuesList values;
  private final List<Types.NestedField> targets;

  /**
   * The columns whose values have mixed types and are therefore cast one by one. Casting the values
   * of all columns would triple the size of a large statement.
   */
  private final BitSet mixed = new BitSet();

  public InsertRows(DataCommand.Insert insert, TableLayout layout) {
    this.insert = insert;
    this.layout = layout;
    this.query = insert.query();
    this.targets = InsertColumns.of(insert, layout).stream().map(layout::column).toList();
    ValuesList list = ValuesList.of(query);
    if (list != null) {
      requireRoomForDefaults(list);
    }
    // A row with the wrong number of values fails later with a specific error.
    this.values =
        list != null && list.rows().stream().allMatch(row -> row.size() == targets.size())
            ? list
            : null;
    for (int column = 0; values != null && column < targets.size(); column++) {
      mixed.set(
          column,
          values.rows().size() > 1
              ? !isUniform(values, column)
              : values.rows().getFirst().get(column).isDefault());
      if (mayGiveNullIdentity(values, column)) {
        mixed.set(column);
      }
    }
    layout.numberedColumns().stream()
        .filter(this::givesValue)
        .forEach(field -> layout.requireAssignable(field.name()));
  }

  /** Returns whether any row omits a column or has DEFAULT for it. */
  boolean usesDefault(Types.NestedField field) {
    return !givesValue(field)
        || (values != null
            && values.rows().stream().anyMatch(row -> row.get(targets.indexOf(field)).isDefault()));
  }

  /** Returns whether any row may have another value than DEFAULT for a column. */
  private boolean givesValue(Types.NestedField field) {
    int column = targets.indexOf(field);
    return column >= 0
        && insert.mapping() != DataCommand.Mapping.DEFAULT_VALUES
        && (values == null || !values.rows().stream().allMatch(row -> row.get(column).isDefault()));
  }

  /** Reports a row of the wrong length here if DuckDB would only complain about its DEFAULT. */
  private void requireRoomForDefaults(ValuesList list) {
    for (List<SqlSlice> row : list.rows()) {
      if (row.size() != targets.size() && row.stream().anyMatch(SqlSlice::isDefault)) {
        throw InsertColumns.mismatch(row.size(), InsertColumns.of(insert, layout));
      }
    }
  }

  private boolean mayGiveNullIdentity(ValuesList list, int column) {
    return layout.defaults().findIdentity(targets.get(column)).isPresent()
        && !list.rows().stream()
            .allMatch(row -> row.get(column).text().chars().allMatch(Character::isDigit));
  }

  private static boolean isUniform(ValuesList values, int column) {
    return UNIFORM_LITERALS.stream()
        .anyMatch(
            kind ->
                values.rows().stream()
                    .allMatch(row -> kind.matcher(row.get(column).text()).matches()));
  }

  boolean isValuesList() {
    return values != null || insert.mapping() == DataCommand.Mapping.DEFAULT_VALUES;
  }

  /** Appends the query to {@code sql} and returns {@code sql}. */
  public ComposedSql addTo(ComposedSql sql) {
    // The query may have a WITH clause of its own, so it cannot directly follow the statement's.
    return insert.with() == null
        ? addQuery(sql)
        : addQuery(sql.add(insert.with()).add("SELECT * FROM (")).add("\n)");
  }

  /** Returns the query of a batch execution, which has one row for each parameter row. */
  public ComposedSql batchQuery(ParameterRows rows) {
    return ValuesList.singleRow(query) == null
        ? addTo(new ComposedSql())
        : addBatchQuery(new ComposedSql(rows));
  }

  /** Appends that query. The statement must have a single row, and {@code sql} parameter rows. */
  ComposedSql addBatchQuery(ComposedSql sql) {
    SqlSlice row = Objects.requireNonNull(ValuesList.singleRow(query));
    ParameterRows rows = Objects.requireNonNull(sql.rows());
    sql.add("SELECT ");
    if (values == null) {
      sql.add(row).add("\n, ");
    } else {
      for (int column = 0; column < targets.size(); column++) {
        sql.addValue(values.rows().getFirst().get(column), targets.get(column), layout).add(", ");
      }
    }
    return sql.add(ParameterRows.NUMBER + " FROM " + rows.placeholder());
  }

  /** Appends the query without the statement's WITH clause. */
  ComposedSql addQuery(ComposedSql sql) {
    if (insert.mapping() == DataCommand.Mapping.DEFAULT_VALUES) {
      return sql.add(
          targets.stream()
              .map(layout::defaultSql)
              .collect(Collectors.joining(", ", "SELECT ", "")));
    }
    if (values == null) {
      return addCheckedQuery(sql);
    }
    if (mixed.isEmpty()) {
      return sql.add(query);
    }
    List<String> types = targets.stream().map(layout.types()::inputName).toList();
    int copied = 0;
    for (List<SqlSlice> row : values.rows()) {
      for (int column = mixed.nextSetBit(0); column >= 0; column = mixed.nextSetBit(column + 1)) {
        SqlSlice value = row.get(column);
        int start = value.offset() - query.offset();
        sql.add(query.subSlice(copied, start)).add("CAST(");
        if (value.isDefault()) {
          sql.add(layout.defaultSql(targets.get(column)));
        } else {
          sql.addGiven(targets.get(column), layout, () -> sql.add(value));
        }
        sql.add(" AS " + types.get(column) + ")");
        copied = start + value.text().length();
      }
    }
    return sql.add(query.subSlice(copied, query.text().length()));
  }

  /** Appends a query that is no VALUES list, with a check of its values for identity columns. */
  private ComposedSql addCheckedQuery(ComposedSql sql) {
    List<Integer> checked =
        layout.numberedColumns().stream()
            .map(targets::indexOf)
            .filter(column -> column >= 0)
            .sorted()
            .toList();
    if (checked.isEmpty() || ValuesList.of(query) != null) {
      return sql.add(query);
    }
    String before = "SELECT * REPLACE (";
    for (int column : checked) {
      String name = SqlText.name(targets.get(column).name());
      sql.add(before).addGiven(targets.get(column), layout, () -> sql.add(name)).add(" AS " + name);
      before = ", ";
    }
    String names =
        SqlText.names(InsertColumns.of(insert, layout).subList(0, checked.getLast() + 1));
    return sql.add(") FROM (").add(query).add("\n) AS source(" + names + ")");
  }

  /**
   * Adds the row and column to the failure of a cast that {@link #addTo} generated. Opens a new
   * session, so call it only after the statement's session is closed.
   */
  public WeirException explain(WeirException failure, SessionOpener sessions, QueryContext context)
      throws InterruptedException {
    Throwable root = failure;
    while (root instanceof WeirException) {
      root = root.getCause();
    }
    if (values == null
        || mixed.isEmpty()
        || !(root instanceof SQLException cause)
        || SqlFailures.kindOf(cause) != SqlFailures.Kind.CONVERSION) {
      return failure;
    }
    ComposedSql probe = probe(values);
    QueryContext bound = probe.bind(context);
    CancellableSqlRunner run = new CancellableSqlRunner(bound, (rows, bytes, percent) -> {});
    try {
      OpenQuery open = QuerySource.open(sessions, bound, probe, run);
      try (SqlSession session = open.session()) {
        return run.query(
            session.connection(), open.sql(), rows -> rows.next() ? located(rows, cause) : failure);
      }
    } catch (SQLException | WeirException expressionFails) {
      // The failure is in a value's own expression, not in the cast to its column.
      return failure;
    }
  }

  /** Returns a query for the row, column, text and type of the first value that cannot be cast. */
  private ComposedSql probe(ValuesList list) {
    ComposedSql sql = new ComposedSql().add(insert.with());
    // The first row is there because a list of nothing but DEFAULT would otherwise be empty.
    sql.add("SELECT * FROM (VALUES (0, 0, NULL, NULL)");
    for (int row = 0; row < list.rows().size(); row++) {
      for (int column = mixed.nextSetBit(0); column >= 0; column = mixed.nextSetBit(column + 1)) {
        SqlSlice value = list.rows().get(row).get(column);
        if (value.isDefault()) {
          continue;
        }
        sql.add(", (" + (row + 1) + ", " + column + ", CASE WHEN TRY_CAST(").add(value);
        sql.add(" AS " + layout.types().inputName(targets.get(column)) + ") IS NULL THEN CAST(")
            .add(value);
        sql.add(" AS VARCHAR) END, typeof(").add(value).add("))");
      }
    }
    return sql.add(") AS weir_values(r, c, v, t) WHERE v IS NOT NULL ORDER BY r, c LIMIT 1");
  }

  private WeirException located(ResultSet bad, SQLException cause) throws SQLException {
    Types.NestedField field = targets.get(bad.getInt(2));
    return CastFailures.isUnsupported(cause, bad.getString(4), field)
        ? CastFailures.typeMismatch(field, layout.types().find(field), bad.getString(4), cause)
        : CastFailures.invalidValue(
            "row " + bad.getLong(1), field, layout.types().find(field), bad.getString(3), cause);
  }
}
