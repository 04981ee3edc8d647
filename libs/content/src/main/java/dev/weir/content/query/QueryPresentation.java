package dev.weir.content.query;

import dev.weir.crds.chart.FormatKind;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.model.ModelField;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the formats and titles that a model gives to the result of a query. Pure functions. */
public final class QueryPresentation {
  private static final ValueFormat PERCENT = new ValueFormat(FormatKind.PERCENT, null, null, false);

  private QueryPresentation() {}

  /** Returns the titles that a model declares for its fields, joins and measures, by name. */
  public static Map<String, String> titles(QuerySource source) {
    Map<String, String> titles = new LinkedHashMap<>();
    source.joins().forEach(join -> add(titles, join.name(), join.title()));
    source.fields().forEach(field -> add(titles, field.name(), field.title()));
    source.measures().forEach(measure -> add(titles, measure.name(), measure.title()));
    return titles;
  }

  /** Returns the titles of the names in a query, spelled as the query spells them. */
  static Map<String, String> titles(StructuredQuery query, QuerySource source) {
    Map<String, String> titles = new LinkedHashMap<>();
    List<String> fields =
        Stream.of(
                listColumns(query, source).stream(),
                query.dimensions().stream().map(QueryDimension::field),
                query.measures().stream().map(QueryMeasure::field),
                query.filters().stream().map(QueryFilter::field))
            .flatMap(Function.identity())
            .filter(Objects::nonNull)
            .toList();
    for (String field : fields) {
      int join = source.indexOfJoinedField(field);
      if (join >= 0) {
        add(titles, field.substring(0, field.indexOf('.')), source.joins().get(join).title());
      }
    }
    fields.forEach(
        field -> add(titles, field, source.findField(field).map(ModelField::title).orElse(null)));
    for (QueryMeasure measure : query.measures()) {
      if (measure.measure() != null) {
        add(
            titles,
            measure.measure(),
            source.measures().get(source.indexOfMeasure(measure.measure())).title());
      }
    }
    return titles;
  }

  private static void add(Map<String, String> titles, String name, @Nullable String title) {
    if (title != null && !title.isBlank()) {
      titles.put(name, title);
    }
  }

  /** Returns the default formats by result column. */
  static Map<String, ValueFormat> formats(
      StructuredQuery query, QuerySource source, MeasureTraits traits) {
    Map<String, ValueFormat> formats = new LinkedHashMap<>();
    for (String field : listColumns(query, source)) {
      source
          .findField(field)
          .map(ModelField::format)
          .ifPresent(format -> formats.put(field, format));
    }
    for (QueryDimension dimension : query.dimensions()) {
      source
          .findField(dimension.field())
          .filter(unused -> dimension.grain() == null)
          .map(ModelField::format)
          .ifPresent(format -> formats.put(dimension.columnName(), format));
    }
    for (QueryMeasure measure : query.measures()) {
      boolean fraction =
          measure.calculation() == Calculation.SHARE
              || measure.calculation() == Calculation.PERCENT_CHANGE;
      (fraction ? Optional.of(PERCENT) : traits.findFormat(measure))
          .ifPresent(format -> formats.put(measure.columnName(), format));
    }
    return formats;
  }

  /** Lists the declared fields that a query for all columns returns. */
  private static List<String> listColumns(StructuredQuery query, QuerySource source) {
    if (!query.listsRows() || !query.dimensions().isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            source.fields().stream()
                .map(ModelField::name)
                .filter(name -> source.indexOfJoinedField(name) < 0),
            query.fieldFilters().stream().map(QueryFilter::field))
        .toList();
  }

  /** Lists the result columns that are plain sums or counts. */
  static List<String> additive(StructuredQuery query, QuerySource source) {
    return query.measures().stream()
        .filter(
            measure -> {
              Aggregate aggregate =
                  measure.measure() == null
                      ? measure.aggregate()
                      : source.measures().get(source.indexOfMeasure(measure.measure())).aggregate();
              return measure.calculation() == null
                  && (aggregate == Aggregate.SUM || aggregate == Aggregate.COUNT);
            })
        .map(QueryMeasure::columnName)
        .toList();
  }
}
