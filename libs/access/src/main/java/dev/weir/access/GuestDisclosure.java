package dev.weir.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules that hide SQL and the names of tables and models from the guests of an embedded
 * dashboard. Values for other callers pass unchanged. The query history retains the originals.
 * Stateless.
 */
public final class GuestDisclosure {

  private static final Pattern RANDOM_UUID = Pattern.compile("[0-9a-f-]{14}4[0-9a-f-]{21}");

  private GuestDisclosure() {}

  /**
   * Removes SQL, sources, links, grants and annotations from a Dashboard resource, in place.
   *
   * @param statements the SQL of its charts, by name
   */
  public static void redactDashboard(
      Caller caller, ObjectNode document, Map<String, String> statements) {
    if (!caller.hasGuestName()) {
      return;
    }
    ((ObjectNode) document.path("metadata")).remove("annotations");
    ObjectNode spec = (ObjectNode) document.path("spec");
    spec.remove(List.of("namespace", "queries", "visibility", "grants"));
    spec.path("filters").forEach(filter -> ((ObjectNode) filter).putArray("targets"));
    for (JsonNode chart : spec.path("charts")) {
      var unused =
          GuestColumns.redact(
              caller, chart, statements.getOrDefault(chart.path("name").asText(), ""));
      redactChart(
          caller, ((ObjectNode) chart).remove(List.of("sql", "query", "links", "filterJoins")));
    }
  }

  /** Removes the source and filters of a chart's structured query, which a PDF would describe. */
  public static void redactChart(Caller caller, ObjectNode chart) {
    if (caller.hasGuestName() && chart.get("structuredQuery") instanceof ObjectNode query) {
      query.remove(List.of("table", "model", "filters"));
    }
  }

  /** Returns the statistics of a query; for a guest, with opaque table names and no rollup. */
  public static QueryStats stats(Caller caller, QueryStatus status) {
    QueryStats stats = status.stats();
    if (!caller.hasGuestName()) {
      return stats;
    }
    return stats
        .withoutRollup()
        .withTables(
            stats.tables().stream()
                .map(
                    table ->
                        new PinnedTable(
                            opaqueName(table, status.access()),
                            table.snapshotId(),
                            table.committedEpochMillis()))
                .toList());
  }

  /**
   * A page detects that charts show different snapshots of a table by its name, which must
   * therefore be equal on all web replicas. A hash of the real name would confirm a guess, so the
   * input is the table's random UUID, or else its snapshot ID.
   */
  private static String opaqueName(PinnedTable table, @Nullable OutputAccess access) {
    List<OutputAccess.Source> sources = access == null ? List.of() : access.sources();
    return Sha256.hex(
        sources.stream()
            .filter(
                source ->
                    table
                        .name()
                        .equalsIgnoreCase(
                            String.join(".", source.namespace()) + "." + source.name()))
            .map(OutputAccess.Source::uuid)
            .filter(uuid -> RANDOM_UUID.matcher(uuid).matches())
            .findFirst()
            .orElse(String.valueOf(table.snapshotId())));
  }

  /** Returns the warnings of a query. A guest learns only that it has some. */
  public static List<String> warnings(Caller caller, QueryStatus status) {
    return !status.warnings().isEmpty() && caller.hasGuestName()
        ? List.of("These values may be inexact. The dashboard's owner can see the reason.")
        : status.warnings();
  }

  /** Runs a step that resolves, compiles or runs a query, and throws its {@link #failure}. */
  public static <T> T guard(Caller caller, Supplier<T> step) {
    try {
      return step.get();
    } catch (WeirException e) {
      throw failure(caller, e);
    }
  }

  /**
   * Returns the failure of a query. An error of any code can quote SQL, names or values, so a
   * guest's text depends only on the code.
   */
  public static WeirException failure(Caller caller, WeirException failure) {
    if (!caller.hasGuestName()) {
      return failure;
    }
    return new WeirException(
        failure.code(), message(failure.code()), hint(failure.code()), failure);
  }

  /** Like {@link #failure}, for the error in a status; null if it has none. */
  public static ErrorBody.@Nullable Detail error(Caller caller, QueryStatus status) {
    ErrorBody.Detail error = status.error();
    if (error == null || !caller.hasGuestName()) {
      return error;
    }
    ErrorCode code = ErrorCode.valueOf(error.code());
    return ErrorBody.of(new WeirException(code, message(code), hint(code)), status.id()).error();
  }

  private static String message(ErrorCode code) {
    return switch (code) {
      case NAMESPACE_NOT_FOUND, TABLE_NOT_FOUND, COLUMN_NOT_FOUND, RESOURCE_NOT_FOUND ->
          "The query reads a table, model or column that does not exist or that guests may not read.";
      case PERMISSION_DENIED, UNAUTHENTICATED ->
          "A permission that the query needs is missing or has expired.";
      case TYPE_MISMATCH, VALUE_ERROR ->
          "A value in a filter or in the data is not valid for the query.";
      case AMBIGUOUS_FILTER -> "The chart's author has not chosen how a filter applies to it.";
      case RESULT_TOO_LARGE -> "The result is too large.";
      case OUT_OF_MEMORY, DISK_FULL, DEADLINE_EXCEEDED ->
          "The query exceeded its memory, disk or time limit.";
      case UNAVAILABLE, QUEUE_FULL, RATE_LIMITED -> "The server is busy or unavailable.";
      case BUDGET_EXCEEDED -> "The budget for queries is exhausted.";
      case CANCELLED -> "The query was cancelled.";
      default -> "The query failed.";
    };
  }

  private static String hint(ErrorCode code) {
    return switch (code) {
      case UNAVAILABLE, QUEUE_FULL, RATE_LIMITED, CANCELLED -> "Try again later.";
      case RESULT_TOO_LARGE, OUT_OF_MEMORY, DISK_FULL, DEADLINE_EXCEEDED ->
          "Narrow the filters, or contact the dashboard's owner.";
      default -> "Contact the dashboard's owner. Details are not shown to guests.";
    };
  }
}
