package dev.weir.apply.table;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.LastRun;
import dev.weir.apply.status.StatusFailures;
import dev.weir.contracts.caller.Teams;
import dev.weir.crds.table.DynamicSpec;
import dev.weir.crds.table.DynamicStatus;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableStatus;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Plans the statements for a Table with {@code spec.dynamic}, and reads its status. Stateless. */
public final class DynamicTablePlan {
  /** The timeout of a statement, which may include the table's first refresh. */
  public static final Duration TIMEOUT = Duration.ofHours(1);

  private DynamicTablePlan() {}

  /** Returns the start of the CREATE statement, up to the table's layout. */
  static String header(Table table, DynamicSpec spec, boolean replace) {
    return (replace ? "CREATE OR REPLACE DYNAMIC TABLE " : "CREATE DYNAMIC TABLE IF NOT EXISTS ")
        + TablePlan.quotedName(table)
        + " "
        + schedule(spec);
  }

  private static String schedule(DynamicSpec spec) {
    return "TARGET_LAG = "
        + SqlText.string(spec.targetLag())
        + " CLUSTER = "
        + SqlText.string(cluster(spec));
  }

  private static String cluster(DynamicSpec spec) {
    return spec.computeClusterRef() == null ? "" : spec.computeClusterRef().name();
  }

  /** Returns the query as a warehouse stores it: without outer comments and final semicolons. */
  static String query(DynamicSpec spec) {
    return TokenSpan.of(spec.query()).withoutSemicolons().text();
  }

  /**
   * Returns whether a dynamic table must be replaced because it moves to or from a team.
   *
   * @param team null for the administrator
   */
  public static boolean hasOtherAuthor(JsonNode table, @Nullable String team) {
    String author = table.at("/dynamic/author").textValue();
    return author != null
        && (team == null ? author.startsWith(Teams.PREFIX) : !author.equals(Teams.principal(team)));
  }

  /** Returns the statements that change the schedule of an existing dynamic table. */
  static List<String> alter(Table table, DynamicSpec spec, JsonNode stored) {
    String alter = "ALTER DYNAMIC TABLE " + TablePlan.quotedName(table);
    List<String> statements = new ArrayList<>();
    if (stored.path("targetLagSeconds").asLong() != spec.parseTargetLag().toSeconds()
        || !stored.path("cluster").asText("").equals(cluster(spec))) {
      statements.add(alter + " SET " + schedule(spec));
    }
    if (stored.path("suspended").asBoolean() != spec.suspend()) {
      statements.add(alter + (spec.suspend() ? " SUSPEND" : " RESUME"));
    }
    return statements;
  }

  /** Returns the status in the catalog's description of a table; null if it is not dynamic. */
  public static @Nullable DynamicStatus status(JsonNode table) {
    JsonNode dynamic = table.path("dynamic");
    if (!dynamic.isObject()) {
      return null;
    }
    JsonNode refreshed = dynamic.path("lastRefreshEpochMillis");
    return new DynamicStatus(
        dynamic.path("state").textValue(),
        dynamic.path("lagSeconds").asLong(),
        refreshed.isNumber()
            ? Instant.ofEpochMilli(refreshed.asLong()).truncatedTo(ChronoUnit.SECONDS).toString()
            : null,
        dynamic.path("refreshMode").textValue(),
        dynamic.path("refreshReason").textValue());
  }

  /** Adds the lag and the failure of a dynamic table to the outcome of applying it. */
  public static ApplyOutcome<TableStatus> describe(
      ApplyOutcome<TableStatus> outcome, JsonNode table) {
    JsonNode dynamic = table.path("dynamic");
    if (!dynamic.isObject()) {
      return outcome;
    }
    boolean suspended = dynamic.path("suspended").asBoolean();
    String error = suspended ? null : StatusFailures.ofRefresh(dynamic.path("error").textValue());
    String message =
        outcome.message()
            + "; lag "
            + dynamic.path("lagSeconds").asLong()
            + " s of "
            + dynamic.path("targetLagSeconds").asLong()
            + " s"
            + (suspended ? "; suspended" : "")
            + (error == null ? "" : "; the refresh fails: " + error);
    return ApplyOutcome.asSpecified(outcome.facts(), message)
        .with(new LastRun(null, error != null, error));
  }
}
