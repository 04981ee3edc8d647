package dev.weir.database.activity;

import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects statements of the query history. A null component matches every statement.
 *
 * @param user a user name; also matches removed users of that name
 * @param fromEpochMillis the earliest submission time, inclusive
 * @param toEpochMillis the latest submission time, exclusive
 * @param states empty for all states
 * @param originName as in {@link Origin#name}
 * @param text a substring of the statement, its origin or its ID, in any letter case
 */
public record HistoryFilter(
    @Nullable String user,
    long fromEpochMillis,
    long toEpochMillis,
    long totalMicrosMin,
    Set<QueryState> states,
    Origin.@Nullable Kind origin,
    @Nullable String originName,
    @Nullable String cluster,
    @Nullable String text) {
  public HistoryFilter {
    states = Set.copyOf(states);
    text = text == null || text.isEmpty() ? null : text.toLowerCase(Locale.ROOT);
  }

  boolean matchesUser(String name) {
    return user == null || user.equals(name);
  }

  boolean matchesState(QueryState state) {
    return states.isEmpty() || states.contains(state);
  }

  boolean matches(QuerySummary query) {
    return query.submittedEpochMillis() >= fromEpochMillis
        && query.submittedEpochMillis() < toEpochMillis
        && query.totalMicros() >= totalMicrosMin
        && matchesState(query.state())
        && (origin == null || origin == query.origin())
        && (originName == null || originName.equals(query.originName()))
        && (cluster == null || cluster.equals(query.cluster()));
  }

  boolean matchesText(QueryStatus status) {
    return text == null
        || Stream.of(status.sql(), status.origin().name(), status.origin().part(), status.id())
            .anyMatch(value -> value != null && value.toLowerCase(Locale.ROOT).contains(text));
  }
}
