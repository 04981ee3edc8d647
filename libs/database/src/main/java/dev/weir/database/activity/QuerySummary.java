package dev.weir.database.activity;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a statement that the history filters, sorts and adds up. It is stored as a JSON
 * array, so new components go at the end.
 *
 * @param generalKind the origin's {@linkplain Origin.Kind#general general kind}
 * @param cluster null if an earlier release recorded the statement
 * @param originName as in {@link Origin#name}
 * @param originPart the {@link Origin#storedPart} of an origin without a name
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record QuerySummary(
    long submittedEpochMillis,
    QueryState state,
    Origin.Kind generalKind,
    @Nullable String originName,
    @Nullable String cluster,
    boolean cacheHit,
    long totalMicros,
    long cpuMicros,
    long bytesRead,
    @Nullable String originPart) {
  static QuerySummary of(QueryStatus status, @Nullable String cluster) {
    QueryStats stats = status.stats();
    Origin origin = status.origin();
    return new QuerySummary(
        status.submittedEpochMillis(),
        status.state(),
        origin.kind().general(),
        origin.name(),
        cluster,
        stats.cacheHit(),
        stats.totalMicros(),
        stats.cpuMicros(),
        stats.bytesRead(),
        origin.name() == null ? origin.storedPart() : null);
  }

  Origin.Kind origin() {
    return new Origin(generalKind, originName, originPart).kind();
  }

  /** Returns the value of the {@code summaries} column for the statements of a row. */
  static String toJson(List<FinishedQuery> queries) {
    return HistoryJson.write(
        queries.stream().map(query -> of(query.status(), query.cluster())).toList());
  }
}
