package dev.weir.content.query;

import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the rows that filtered measures aggregate, for a drill to rows. Pure functions. */
public final class MeasureRows {
  private static final int CLAUSES_MAX = 50;

  private MeasureRows() {}

  /**
   * Returns the filters to add to a query so that only the rows of a measure remain. The rows of a
   * ratio or an expression are those of any of its operands.
   *
   * @param measure a result column of the query; null for the rows of any of its measures
   * @throws WeirException BAD_REQUEST for an unknown measure, or if the condition is too complex
   */
  public static List<QueryFilter> filters(
      StructuredQuery query, QuerySource source, @Nullable String measure) {
    List<QueryMeasure> selected =
        measure == null
            ? query.measures()
            : List.of(query.measures().get(QueryRules.measure(query, measure)));
    SourceSql fields = new SourceSql(source, QueryCalendar.iso(LocalDate.EPOCH));
    selected.forEach(fields::measure);
    List<List<QueryFilter>> operands =
        fields.usedSource().measures().stream()
            .filter(one -> one.aggregate() != null)
            .map(one -> one.filters())
            .distinct()
            .toList();
    if (operands.isEmpty()
        || operands.contains(List.of())
        || selected.stream().anyMatch(one -> one.aggregate() != null)) {
      return List.of();
    }
    return toFilters(anyOf(operands), query);
  }

  /** Distributes OR over AND, because filters are a conjunction of alternatives. */
  private static List<List<QueryFilter>> anyOf(List<List<QueryFilter>> operands) {
    List<List<QueryFilter>> clauses = List.of(List.of());
    for (List<QueryFilter> operand : operands) {
      List<List<QueryFilter>> next = new ArrayList<>();
      for (List<QueryFilter> left : clauses) {
        for (List<QueryFilter> right : QueryFilters.clauses(operand)) {
          next.add(Stream.concat(left.stream(), right.stream()).distinct().toList());
        }
      }
      if (next.size() > CLAUSES_MAX) {
        throw QueryErrors.invalid(
            "The measure combines too many filters to select its rows.",
            "Drill into one of the measures that it is computed from.");
      }
      clauses = next;
    }
    return clauses;
  }

  private static List<QueryFilter> toFilters(
      List<List<QueryFilter>> clauses, StructuredQuery query) {
    Set<@Nullable String> taken =
        query.filters().stream().map(QueryFilter::group).collect(Collectors.toSet());
    List<QueryFilter> filters = new ArrayList<>();
    int number = 0;
    for (List<QueryFilter> clause : clauses) {
      do {
        number++;
      } while (taken.contains("measure" + number));
      String group = clause.size() == 1 ? null : "measure" + number;
      clause.forEach(filter -> filters.add(QueryFilters.inGroup(filter, group)));
    }
    return filters;
  }
}
