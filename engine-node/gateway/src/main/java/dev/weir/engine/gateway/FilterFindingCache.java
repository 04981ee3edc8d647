package dev.weir.engine.gateway;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.session.QueryContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds how the filters of a request apply to its query. A cached result needs its findings too,
 * and should not pay for a walk of the syntax tree. Thread-safe.
 */
final class FilterFindingCache {
  private static final int ENTRIES_MAX = 2_000;

  /** The properties of a filter that determine its findings, which exclude its values. */
  private record Shape(
      String table, String column, boolean matchesNull, @Nullable FilterReach reach) {
    static Shape of(TableFilter filter) {
      return new Shape(filter.table(), filter.column(), filter.matchesNull(), filter.reach());
    }
  }

  private record Key(
      String fingerprint,
      String namespace,
      Map<RelationKey, String> versions,
      List<Shape> filters) {}

  private final Cache<Key, List<FilterFinding>> findings =
      Caffeine.newBuilder().maximumSize(ENTRIES_MAX).executor(Runnable::run).build();

  List<FilterFinding> of(QueryContext context, ParsedStatement statement, Resolution resolution) {
    Map<RelationKey, String> versions = new HashMap<>();
    resolution.relations().forEach((key, relation) -> versions.put(key, relation.version()));
    return findings.get(
        new Key(
            statement.fingerprint(),
            context.defaultNamespace(),
            versions,
            context.request().filters().stream().map(Shape::of).toList()),
        key -> DuckSessions.filters(context, statement, resolution).findings());
  }
}
