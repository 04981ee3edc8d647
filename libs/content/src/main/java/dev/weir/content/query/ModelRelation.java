package dev.weir.content.query;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.model.SqlModel;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Writes a model as a relation for hand-written SQL, with the joins, fields and measures of a
 * structured query.
 *
 * @param filters the table filters of the request
 * @param namespace resolves the unqualified table names of the filters
 */
public record ModelRelation(
    QuerySource source,
    Caller reader,
    QueryCalendar calendar,
    List<TableFilter> filters,
    String namespace)
    implements SqlModel {

  @Override
  public boolean hasJoin(String name) {
    return source.indexOfJoin(name) >= 0;
  }

  @Override
  public boolean repeats(String field) {
    return QueryCompiler.fansOut(source, field);
  }

  @Override
  public boolean addsRepeated(String expression) {
    return new SourceSql(source, calendar).addsJoined(expression);
  }

  @Override
  public List<String> listMeasures() {
    return source.measures().stream()
        .filter(measure -> !Boolean.TRUE.equals(measure.hidden()))
        .map(ModelMeasure::name)
        .toList();
  }

  @Override
  public List<String> listFields(Function<String, List<String>> columns, boolean withHidden) {
    List<String> names = new ArrayList<>(columns.apply(source.table().sql()));
    source.columns().forEach(column -> names.add(column.name()));
    for (ModelJoin join : source.joins()) {
      columns
          .apply(source.tableOf(join).sql())
          .forEach(name -> names.add(join.name() + "." + name));
    }
    return names.stream().filter(name -> withHidden || !isHidden(name)).toList();
  }

  private boolean isHidden(String name) {
    return source.findField(name).filter(field -> Boolean.TRUE.equals(field.hidden())).isPresent();
  }

  @Override
  public Relation compile(Collection<String> names, Collection<String> measures, String alias) {
    SourceSql fields = new SourceSql(source, calendar);
    // The star also selects the joined columns that the fields and measures use.
    List<String> columns = new ArrayList<>(List.of("*"));
    for (CalculatedColumn column : source.columns()) {
      if (names.stream().anyMatch(column.name()::equalsIgnoreCase)) {
        columns.add(fields.field(column.name()).sql() + " AS " + SqlText.name(column.name()));
      }
    }
    names.stream().filter(name -> source.indexOfJoinedField(name) >= 0).forEach(fields::field);
    Map<String, String> aggregates = new HashMap<>();
    for (String name : measures) {
      requireMeasure(name);
      String sql = fields.measure(new QueryMeasure(null, null, name, null, null, List.of(), null));
      aggregates.put(name, "(" + qualify(sql, alias) + ")");
    }
    String target = SqlModel.filterTarget(source.model());
    List<QueryFilter> calculated =
        filters.stream()
            .filter(filter -> filter.table().equals(target))
            .map(filter -> TableFilters.toQueryFilter(filter.column(), filter))
            .toList();
    StructuredQuery rows =
        new StructuredQuery(
            null, source.model(), List.of(), List.of(), calculated, List.of(), null, null, true);
    // The gateway applies these filters too, but only to the joins that the statement has.
    List<TableFilter> onTables =
        filters.stream().filter(filter -> !filter.table().equals(target)).toList();
    TableFilters.Filtered filtered = TableFilters.apply(rows, source, onTables, namespace, false);
    String where = new QueryTerms(filtered.query(), fields).where(0);
    return new Relation(
        fields.with(Map.of()) + QueryTerms.select(columns) + fields.from() + where, aggregates);
  }

  private void requireMeasure(String name) {
    if (source.indexOfMeasure(name) < 0) {
      List<String> known = listMeasures();
      throw QueryErrors.invalid(
          "The model '" + source.model() + "' has no measure '" + name + "'.",
          known.isEmpty()
              ? "Add a measure to the model, or use an aggregate function."
              : "Its measures are " + String.join(", ", known) + ".");
    }
  }

  /** Replaces the base table's name where it qualifies a column. */
  private String qualify(String sql, String alias) {
    TokenSpan tokens = TokenSpan.of(sql);
    List<EditedText.Edit> edits =
        IntStream.range(0, tokens.size())
            .filter(i -> tokens.get(i).isNamed(source.table().name()))
            .filter(i -> tokens.is(i + 1, ".") && !tokens.is(i - 1, "."))
            .mapToObj(i -> new EditedText.Edit(tokens.get(i), SqlText.name(alias)))
            .toList();
    return EditedText.of(sql, edits).text();
  }
}
