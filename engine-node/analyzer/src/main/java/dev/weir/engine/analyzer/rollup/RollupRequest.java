package dev.weir.engine.analyzer.rollup;

import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.filter.FilterPlan;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a request that affect matching.
 *
 * @param namespace the default namespace
 * @param filterSql returns the predicate with which a view would apply a filter
 */
public record RollupRequest(
    String namespace,
    ZoneId zone,
    List<@Nullable Object> parameters,
    FilterPlan filters,
    Function<TableFilter, String> filterSql) {}
