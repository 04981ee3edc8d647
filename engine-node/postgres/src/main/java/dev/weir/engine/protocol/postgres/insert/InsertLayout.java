package dev.weir.engine.protocol.postgres.insert;

import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.analyzer.command.InsertTarget.Column;
import dev.weir.engine.protocol.postgres.insert.InsertShape.OnConflict;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.types.PgType;
import dev.weir.types.SizedType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The statements of one template, resolved against their table. A row has a cell for each value in
 * VALUES, and then for each assigned value that varies. Immutable.
 */
public final class InsertLayout {
  private final InsertShape.Template template;
  private final InsertTarget target;
  private final OnConflict onConflict;
  private final List<Column> columns;
  private final List<@Nullable ExactType> types = new ArrayList<>();

  /** The position of each key column in a row; -1 for an omitted one. */
  private final int[] key;

  private final boolean predictable;
  private final boolean overwrites;

  public InsertLayout(InsertShape shape, InsertTarget target) {
    this.template = shape.template();
    this.target = target;
    this.onConflict = shape.onConflict();
    this.columns = new ArrayList<>(target.columns());
    Set<Column> replaced = new HashSet<>(target.key());
    boolean computes = false;
    for (int i = 0; i < target.assigned().size(); i++) {
      if (shape.varies(i)) {
        columns.add(target.assigned().get(i));
      } else if (shape.copies(i)) {
        replaced.add(target.assigned().get(i));
      } else {
        computes = true;
      }
    }
    columns.forEach(column -> types.add(typeOf(column)));
    this.key = target.key().stream().mapToInt(target.columns()::indexOf).toArray();
    this.predictable = target.predictable() && !computes;
    this.overwrites =
        onConflict == OnConflict.REPLACE
            || (shape.assigned().isEmpty() && replaced.containsAll(target.columns()));
  }

  private @Nullable ExactType typeOf(Column column) {
    SizedType sized = column.sized();
    if (sized != null && sized.type() == PgType.INT2) {
      return new ExactType(PgType.INT2, List.of());
    }
    if (sized != null
        && sized.type() != PgType.VARCHAR
        && (target.key().contains(column)
            || target.constraints().stream()
                .anyMatch(each -> each.columns().contains(column.name())))) {
      // A key or constraint applies to the trimmed or rounded value.
      return null;
    }
    return sized != null && sized.type().isString()
        ? new ExactType(PgType.VARCHAR, List.of(sized.size()))
        : ExactType.ofEngine(column.type());
  }

  public InsertTarget target() {
    return target;
  }

  public OnConflict onConflict() {
    return onConflict;
  }

  InsertShape.Template template() {
    return template;
  }

  /** Returns the column of each cell in a row. */
  List<Column> columns() {
    return columns;
  }

  /** Returns whether an upsert leaves the same row whether or not an earlier one has run. */
  boolean overwrites() {
    return overwrites;
  }

  /** Returns the rows of one execution; null if it must run on its own. */
  public @Nullable BoundRows bind(InsertShape shape, List<PgValue> values) {
    int width = target.columns().size();
    List<List<Cell>> rows = new ArrayList<>();
    boolean certain = predictable;
    boolean rounded = false;
    for (List<InsertValue> row : shape.rows()) {
      if (row.size() != width) {
        return null;
      }
      List<Cell> cells = new ArrayList<>(columns.size());
      for (int i = 0; i < columns.size(); i++) {
        InsertValue value = i < width ? row.get(i) : shape.assigned().get(i - width);
        Cell cell = value.bind(values, columns.get(i), types.get(i));
        if (cell == null) {
          return null;
        }
        certain &= cell.certain();
        rounded |= value.isRounded(values, types.get(i));
        cells.add(cell);
      }
      rows.add(cells);
    }
    List<List<String>> keys = keysOf(rows);
    if (onConflict == OnConflict.SKIP) {
      // The keys determine how many rows the execution inserts.
      return keys == null ? null : new BoundRows(rows, keys, certain, rounded);
    }
    return new BoundRows(
        rows,
        keys,
        certain && keys != null && (keys.size() < 2 || Set.copyOf(keys).size() == keys.size()),
        rounded);
  }

  /**
   * Lists the sequences from which an execution may draw values.
   *
   * @param rows null if the execution's values are unknown
   */
  public List<String> listSequences(@Nullable BoundRows rows) {
    return target.sequences().entrySet().stream()
        .filter(column -> rows == null || usesDefault(rows, column.getKey()))
        .flatMap(column -> column.getValue().stream())
        .toList();
  }

  private boolean usesDefault(BoundRows rows, String column) {
    int position = target.columns().stream().map(Column::name).toList().indexOf(column);
    return position < 0
        || rows.cells().stream().anyMatch(row -> row.get(position).expression().equals("DEFAULT"));
  }

  /** Returns whether a row can replace or change a stored row. */
  public boolean updates() {
    return onConflict == OnConflict.UPDATE || onConflict == OnConflict.REPLACE;
  }

  /**
   * Returns the values that an execution can store in some of its columns: those of each row, and
   * then those after its assignments. Null if a value is unknown.
   */
  public @Nullable List<List<@Nullable String>> valuesOf(BoundRows rows, List<String> names) {
    List<String> all = columns.stream().map(Column::name).toList();
    List<List<@Nullable String>> values = new ArrayList<>();
    for (List<Cell> row : rows.cells()) {
      List<Cell> inserted = names.stream().map(all::indexOf).map(row::get).toList();
      List<Cell> updated = names.stream().map(all::lastIndexOf).map(row::get).toList();
      for (List<Cell> cells :
          inserted.equals(updated) ? List.of(inserted) : List.of(inserted, updated)) {
        if (!cells.stream().allMatch(Cell::isKnown)) {
          return null;
        }
        values.add(cells.stream().<@Nullable String>map(Cell::canonical).toList());
      }
    }
    return values;
  }

  private @Nullable List<List<String>> keysOf(List<List<Cell>> rows) {
    List<List<String>> keys = new ArrayList<>();
    for (List<Cell> row : key.length == 0 ? List.<List<Cell>>of() : rows) {
      List<String> values = new ArrayList<>(key.length);
      for (int position : key) {
        String value = position < 0 ? null : row.get(position).canonical();
        if (value == null) {
          return null;
        }
        values.add(value);
      }
      keys.add(List.copyOf(values));
    }
    return keys;
  }
}
