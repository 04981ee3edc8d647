package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.KeyRange;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.CounterState;
import dev.weir.engine.write.table.DefaultExpressions;
import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.MetaCounters;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Tests the values of an INSERT against one version of its table, without writing them. A value is
 * a string that DuckDB casts to its column's type. Thread-safe.
 */
record InsertProbes(
    TableWriter writer, TableAccess access, Table table, TableLayout layout, QueryContext context) {
  /** The length of the values after which a further query begins. */
  private static final int QUERY_CHARACTERS = 1 << 20;

  /** More values than the rows that a connection can defer. */
  private static final double SPARE_NUMBERS = 1e6;

  /** Returns the indexes of the keys that a stored row has in the columns. */
  BitSet findStored(List<String> columns, List<List<String>> keys) {
    if (keys.isEmpty() || table.currentSnapshot() == null) {
      return new BitSet();
    }
    List<LiveFile> files = writer.listFiles(table, KeyRange.ofValues(keys, fields(columns)));
    if (files.isEmpty()) {
      return new BitSet();
    }
    QueryContext search = restarted();
    try (StagedWork work = writer.begin(search)) {
      return new RowLocator(new WriteScope(writer, table, search, work), layout)
          .findStored(files, columns, keys);
    } catch (InterruptedException interrupted) {
      throw WeirException.interrupted("the statement was interrupted", interrupted);
    }
  }

  /**
   * Returns whether the next values of an identity column fit its type and exceed all stored ones.
   */
  boolean hasFreeNumbers(String column) {
    Types.NestedField field = layout.column(column);
    IdentityCounters.Counter counter = IdentityCounters.Counter.of(table, field);
    CounterState state =
        new MetaCounters(access).load(context.caller(), MetaCounters.Key.of(counter));
    long next = state.called() ? state.last() + counter.increment() : state.last();
    double max = field.type().typeId() == Type.TypeID.LONG ? Long.MAX_VALUE : Integer.MAX_VALUE;
    // A smallint, the only integer with a logical type, never has enough spare values.
    return counter.increment() > 0
        && layout.types().find(field) == null
        && Math.abs((double) next) + SPARE_NUMBERS * counter.increment() < max
        && (table.currentSnapshot() == null
            || writer.listFiles(table, Expressions.greaterThanOrEqual(column, next)).isEmpty());
  }

  /** Returns whether rows satisfy CHECK constraints. The other columns have their defaults. */
  boolean satisfy(
      List<TableConstraint> checks, List<String> columns, List<List<@Nullable String>> rows) {
    String query = violations(checks, columns);
    StringJoiner values = new StringJoiner(", ");
    for (int i = 0; i < rows.size(); i++) {
      StringJoiner row = new StringJoiner(", ", "(", ")");
      rows.get(i).forEach(value -> row.add(value == null ? "NULL" : SqlText.string(value)));
      // A row needs at least one value.
      values.add(row.add("0").toString());
      if (values.length() > QUERY_CHARACTERS || i == rows.size() - 1) {
        if (!isEmpty("WITH weir_values AS (VALUES " + values + ") " + query)) {
          return false;
        }
        values = new StringJoiner(", ");
      }
    }
    return true;
  }

  private String violations(List<TableConstraint> checks, List<String> given) {
    StringJoiner row = new StringJoiner(", ").setEmptyValue("0");
    for (Types.NestedField field :
        fields(checks.stream().flatMap(check -> check.columns().stream()).distinct().toList())) {
      int index = given.indexOf(field.name());
      row.add(
          "CAST(%s AS %s) AS %s"
              .formatted(
                  index < 0 ? layout.defaultSql(field) : "weir_values.col" + index,
                  layout.types().engineName(field),
                  SqlText.name(field.name())));
    }
    return checks.stream()
        .map(
            check ->
                DefaultExpressions.condition(
                    fields(check.columns()), layout.types(), check.condition()))
        .map(condition -> "NOT CAST(" + condition + " AS BOOLEAN)")
        .collect(
            Collectors.joining(
                " OR ", "SELECT 1 FROM (SELECT " + row + " FROM weir_values) WHERE ", ""));
  }

  private boolean isEmpty(String query) {
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      return !new CancellableSqlRunner(restarted(), (rows, bytes, percent) -> {})
          .query(lease.connection(), query, ResultSet::next);
    } catch (SQLException failure) {
      // The write reports it, at the execution that causes it.
      return false;
    } catch (InterruptedException interrupted) {
      throw WeirException.interrupted("the statement was interrupted", interrupted);
    }
  }

  private List<Types.NestedField> fields(List<String> columns) {
    return columns.stream().map(layout::column).toList();
  }

  /** Gives a later search the whole timeout of the statement. */
  private QueryContext restarted() {
    Instant now = Instant.now();
    Duration timeout = Duration.between(context.submitted(), context.deadline());
    return new QueryContext(context.queryId(), context.request(), now, now.plus(timeout));
  }
}
