package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Creates the errors for statements that exceed a limit. Each error names the setting that raises
 * the limit.
 */
public final class LimitErrors {
  private static final List<String> BINARY_SUFFIXES = List.of("", "Ki", "Mi", "Gi", "Ti", "Pi");

  /** Timers count whole milliseconds, so they can fire just before the deadline. */
  private static final long CLOCK_TOLERANCE_MILLIS = 5;

  private LimitErrors() {}

  /**
   * Checks a result size against the cluster's row limit.
   *
   * @throws WeirException RESULT_TOO_LARGE if the limit is exceeded
   */
  public static void checkRows(ClusterLimits limits, long rows) {
    long rowsMax = limits.resultRowsMax();
    if (rowsMax > 0 && rows > rowsMax) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "the result has more than "
              + rowsMax
              + " rows, the limit set by "
              + limits.field("resultRowsMax"),
          "Add a LIMIT or a filter, use another cluster, or raise the cluster's result row limit.");
    }
  }

  /**
   * Adds the timeout's value and the setting that defines it to the failure of a statement whose
   * deadline has passed. Returns other failures unchanged.
   *
   * @param longestMillis the longest timeout that the request could have specified
   */
  public static WeirException withTimeout(
      WeirException failure, QueryContext context, ClusterLimits limits, long longestMillis) {
    if (failure.code() != ErrorCode.DEADLINE_EXCEEDED
        || Instant.now().plusMillis(CLOCK_TOLERANCE_MILLIS).isBefore(context.deadline())) {
      return failure;
    }
    long requested = context.request().timeoutMillis();
    String longest = duration(longestMillis);
    String limit;
    if (requested > 0 && requested < longestMillis) {
      limit =
          "The request set a timeout of "
              + duration(requested)
              + "; the maximum is "
              + longest
              + ".";
    } else if (longestMillis > limits.timeoutMillis()) {
      limit = "Background jobs are limited to " + longest + ".";
    } else {
      limit = "Statements are limited to " + longest + " by " + limits.timeoutSetting() + ".";
    }
    return new WeirException(
        failure.code(),
        String.valueOf(failure.getMessage()),
        failure.hint() == null ? limit : limit + " " + failure.hint(),
        failure);
  }

  /**
   * Checks that a cluster still has the engine in whose dialect a statement was parsed.
   *
   * @throws WeirException UNAVAILABLE
   */
  public static void checkEngine(ClusterLimits current, boolean trino) {
    if (current.isTrino() != trino) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the engine of cluster " + current.name() + " changed while the statement was queued",
          "Run the statement again, in the SQL dialect of the new engine.");
    }
  }

  /**
   * Adds the cluster's memory and spill limits to OUT_OF_MEMORY and, for a native cluster, the
   * warehouse's Trino clusters. Returns other failures unchanged.
   */
  public static WeirException withMemory(
      WeirException failure, ClusterLimits limits, List<String> trinoClusters) {
    ClusterDefinition cluster = limits.definition();
    if (failure.code() != ErrorCode.OUT_OF_MEMORY
        || DuckErrors.NODE_MEMORY_HINT.equals(failure.hint())) {
      return failure;
    }
    List<String> fields = new ArrayList<>();
    if (cluster != null && cluster.hasMemoryBytes()) {
      fields.add(limits.field("memory") + " is " + quantity(cluster.getMemoryBytes()));
    }
    if (cluster != null && cluster.hasSpillBytes()) {
      fields.add(limits.field("spill") + " is " + quantity(cluster.getSpillBytes()));
    }
    String message =
        failure.getMessage() + (fields.isEmpty() ? "" : "; " + String.join(" and ", fields));
    String hint =
        fields.isEmpty()
            ? failure.hint()
            : "Read fewer rows or columns, use another cluster, or raise the cluster's memory or spill limit.";
    if (!limits.isTrino() && !trinoClusters.isEmpty()) {
      hint =
          (hint == null ? "" : hint + " ")
              + "These Trino clusters distribute a query, written in Trino's SQL dialect, over several nodes: "
              + String.join(", ", trinoClusters)
              + ".";
    }
    return new WeirException(failure.code(), message, hint, failure);
  }

  /** Formats a duration in the syntax of the setting, such as {@code 1h30m} or {@code 0.2s}. */
  private static String duration(long millis) {
    return Duration.ofMillis(millis).toString().substring(2).toLowerCase(Locale.ROOT);
  }

  /** Formats a size as a Kubernetes quantity, such as {@code 512Mi}. */
  private static String quantity(long bytes) {
    long value = bytes;
    int suffix = 0;
    while (value > 0 && value % 1024 == 0 && suffix < BINARY_SUFFIXES.size() - 1) {
      value /= 1024;
      suffix++;
    }
    return value + BINARY_SUFFIXES.get(suffix);
  }
}
