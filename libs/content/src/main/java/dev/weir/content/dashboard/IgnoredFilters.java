package dev.weir.content.dashboard;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The selections of a dashboard that did not restrict a chart, because its query does not read
 * their fields.
 *
 * @param filters names of the filters
 * @param crossFilters names of the charts whose cross-filter did not apply, or applied only in part
 */
public record IgnoredFilters(List<String> filters, List<String> crossFilters) {
  public static final IgnoredFilters NONE = new IgnoredFilters(List.of(), List.of());

  /** Compares the filters of a chart with the tables and views that its query has read. */
  public static IgnoredFilters of(PreparedChart chart, QueryStatus status) {
    if (chart.filterTables().isEmpty()
        && chart.crossFilterTables().isEmpty()
        && chart.unusableCrossFilters().isEmpty()) {
      return NONE;
    }
    Set<String> read = relationsRead(status);
    Stream<String> unread =
        chart.crossFilterTables().entrySet().stream()
            .filter(entry -> !read.containsAll(entry.getValue()))
            .map(Map.Entry::getKey);
    return new IgnoredFilters(
        chart.filterTables().entrySet().stream()
            .filter(entry -> entry.getValue().stream().noneMatch(read::contains))
            .map(Map.Entry::getKey)
            .toList(),
        Stream.concat(chart.unusableCrossFilters().stream(), unread).distinct().sorted().toList());
  }

  /** The statistics list only tables, and the recorded permissions also views. */
  private static Set<String> relationsRead(QueryStatus status) {
    Set<String> read = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    status.stats().tables().stream().map(PinnedTable::name).forEach(read::add);
    OutputAccess access = status.access();
    if (access != null) {
      access
          .sources()
          .forEach(source -> read.add(String.join(".", source.namespace()) + "." + source.name()));
    }
    return read;
  }
}
