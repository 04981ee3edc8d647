package dev.weir.content.query;

import dev.weir.crds.model.MeasureRatio;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.sql.SqlText;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes measures as expressions over aggregates. Use one instance per statement. */
final class MeasureSql {
  private final QuerySource source;
  private final SourceSql fields;
  private final Function<AggregateCall, String> aggregates;

  /** The model's measures that were written, by position. */
  private final Map<Integer, String> measures = new HashMap<>();

  /**
   * @param aggregates writes each aggregate, as an expression that needs no parentheses
   */
  MeasureSql(QuerySource source, SourceSql fields, Function<AggregateCall, String> aggregates) {
    this.source = source;
    this.fields = fields;
    this.aggregates = aggregates;
  }

  String of(QueryMeasure measure) {
    Aggregate aggregate = measure.aggregate();
    return aggregate != null
        ? aggregates.apply(new AggregateCall(aggregate, argument(aggregate, measure.field()), null))
        : modelMeasure(Objects.requireNonNull(measure.measure()), source.measures().size());
  }

  private String modelMeasure(String name, int visible) {
    int index = source.indexOfMeasure(name);
    if (index < 0 || index >= visible) {
      String owner = source.model() == null ? "A table" : "The model '" + source.model() + "'";
      throw QueryErrors.unknown(
          owner + " has no " + (visible < source.measures().size() ? "earlier " : "") + "measure",
          name,
          source.measures().stream().limit(visible).map(ModelMeasure::name).toList());
    }
    if (!measures.containsKey(index)) {
      fields.useMeasure(index);
      measures.put(index, define(source.measures().get(index), index));
    }
    return measures.get(index);
  }

  private String define(ModelMeasure measure, int index) {
    if (measure.aggregate() != null) {
      String value = argument(measure.aggregate(), measure.field());
      String filter =
          measure.filters().stream().map(this::rowCondition).collect(Collectors.joining(" AND "));
      return aggregates.apply(
          new AggregateCall(measure.aggregate(), value, filter.isEmpty() ? null : filter));
    }
    MeasureRatio ratio = measure.ratio();
    String expression =
        ratio == null
            ? Objects.requireNonNull(measure.expression())
            : "%s / nullif(%s, 0)"
                .formatted(SqlText.name(ratio.numerator()), SqlText.name(ratio.denominator()));
    SqlExpression.Resolver earlier =
        (name, member) ->
            new SqlExpression(
                modelMeasure(member == null ? name : name + "." + member, index), true, false);
    return SqlExpression.parse(expression, earlier).sql();
  }

  private String rowCondition(QueryFilter filter) {
    if (filter.field() == null || filter.measure() != null) {
      throw QueryErrors.invalid(
          "The filters of a measure apply to fields.",
          "Give each filter a 'field' and no 'measure'.");
    }
    return fields.condition(filter, fields.field(filter.field()).sql());
  }

  private String argument(Aggregate aggregate, @Nullable String field) {
    if (field == null) {
      if (aggregate != Aggregate.COUNT) {
        throw QueryErrors.invalid(
            "An aggregate has no field.", "Add 'field'. Only Count works without it.");
      }
      return "*";
    }
    SqlExpression value = fields.field(field);
    if (value.fansOut() && !aggregate.ignoresDuplicates()) {
      throw QueryErrors.invalid(
          "The join would multiply this measure: '%s' comes from a joined table, so each of its values would count once for every matching row of %s."
              .formatted(field, source.table().name()),
          "Use CountDistinct, Min or Max, or measure the field in a model whose base table contains it.");
    }
    return value.sql();
  }
}
