package dev.weir.content.query;

import dev.weir.content.ResourceDocument;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.JoinStatus;
import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelField;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.StoredContent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a structured query reads: a model, or a table as a model without joins, calculated
 * columns and measures. Immutable.
 *
 * @param model the model's slug; null for a table
 * @param namespace resolves the unqualified names of joined tables
 * @param joinTables the tables behind each join when the model was stored, with views expanded
 */
public record QuerySource(
    @Nullable String model,
    TableName table,
    String namespace,
    List<ModelJoin> joins,
    List<CalculatedColumn> columns,
    List<ModelMeasure> measures,
    List<ModelField> fields,
    List<JoinStatus> joinTables) {

  /** A column of a table or view. */
  public record TableColumn(TableName table, String column) {}

  /** Returns the source of a query on one table. */
  public static QuerySource ofTable(TableName table) {
    return new QuerySource(
        null, table, table.namespace(), List.of(), List.of(), List.of(), List.of(), List.of());
  }

  /** Returns the source that a model defines. */
  public static QuerySource ofModel(String slug, ModelSpec spec, List<JoinStatus> joinTables) {
    return new QuerySource(
        slug,
        TableName.of(spec.table(), spec.namespace()),
        spec.namespace(),
        spec.joins(),
        spec.columns(),
        spec.measures(),
        spec.fields(),
        joinTables);
  }

  /** Parses a stored model. */
  public static QuerySource parse(StoredContent stored) {
    Model model =
        ResourceWriter.fromTree(Model.class, ResourceDocument.read(stored.resource()))
            .orElseThrow(() -> new IllegalStateException("failed to parse a stored model"));
    return ofModel(stored.key().slug(), model.getSpec(), model.getStatus().joins());
  }

  /** Returns the table that a join reads. */
  public TableName tableOf(ModelJoin join) {
    return TableName.of(join.table(), namespace);
  }

  /** Returns whether both are the same model or the same table. */
  public boolean isSame(QuerySource other) {
    return Objects.equals(model, other.model) && table.matches(other.table);
  }

  /** Returns the presentation that the model declares for a field. */
  public Optional<ModelField> findField(String name) {
    return fields.stream().filter(field -> field.name().equalsIgnoreCase(name)).findFirst();
  }

  /** Returns the table column that a field names; empty for a calculated column. */
  public Optional<TableColumn> findColumn(String field) {
    if (indexOfColumn(field) >= 0) {
      return Optional.empty();
    }
    int join = indexOfJoinedField(field);
    return Optional.of(
        join < 0
            ? new TableColumn(table, field)
            : new TableColumn(tableOf(joins.get(join)), field.substring(field.indexOf('.') + 1)));
  }

  /**
   * Lists the fields that a filter on a table's column restricts: the base column if the table is
   * the base table, and otherwise the column in every join of that table.
   */
  public List<String> listFields(TableColumn column) {
    if (table.matches(column.table())) {
      return List.of(column.column());
    }
    return joins.stream()
        .filter(join -> tableOf(join).matches(column.table()))
        .map(join -> join.name() + "." + column.column())
        .toList();
  }

  /** Lists the joins that read a table, directly or through a view. */
  List<ModelJoin> listJoinsOver(TableName read) {
    Set<String> throughViews =
        joinTables.stream()
            .filter(join -> join.tables().stream().anyMatch(read.text()::equalsIgnoreCase))
            .map(JoinStatus::name)
            .collect(Collectors.toSet());
    return joins.stream()
        .filter(join -> tableOf(join).matches(read) || throughViews.contains(join.name()))
        .toList();
  }

  int indexOfJoinedField(String field) {
    int dot = field.indexOf('.');
    return dot < 0 ? -1 : indexOfJoin(field.substring(0, dot));
  }

  int indexOfJoin(String name) {
    return indexOf(joins, ModelJoin::name, name);
  }

  int indexOfColumn(String name) {
    return indexOf(columns, CalculatedColumn::name, name);
  }

  int indexOfMeasure(String name) {
    return indexOf(measures, ModelMeasure::name, name);
  }

  /** Returns the position of the element with this name, ignoring case, or -1. */
  static <T> int indexOf(List<T> elements, Function<T, String> nameOf, String name) {
    return IntStream.range(0, elements.size())
        .filter(i -> nameOf.apply(elements.get(i)).equalsIgnoreCase(name))
        .findFirst()
        .orElse(-1);
  }
}
