package dev.weir.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.StatusFailures;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.stream.StreamStatus;
import dev.weir.crds.stream.StreamTableStatus;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One row of SHOW STREAMS. */
record StreamRow(JsonNode row) {
  /** The columns in order. New columns are only appended. */
  private enum Column {
    NAME,
    SOURCE,
    PHASE,
    LAG_SECONDS,
    LAG_RECORDS,
    LAG_BYTES,
    APPLIED_ROWS,
    REJECTED_ROWS,
    LAST_COMMIT_TIME,
    LAST_REJECTION,
    ERROR_CODE,
    ERROR,
    HINT,
    WARNINGS,
    OFFSETS,
    ID,
    OWNER,
    SETTINGS,
    TABLES,
    TABLE_STATUS,
    TABLE_COUNT,
    FAILED_TABLES
  }

  /** Finds a Stream by a resource name, which contains no wildcard of LIKE. */
  static Optional<StreamRow> find(RestClient api, String name) {
    JsonNode row = RestSqlRunner.queryFirstRow(api, "SHOW STREAMS LIKE " + SqlText.string(name));
    return row.isMissingNode() ? Optional.empty() : Optional.of(new StreamRow(row));
  }

  boolean isDropping() {
    return "Dropping".equals(text(Column.PHASE));
  }

  JsonNode settings() {
    return json(Column.SETTINGS);
  }

  /** Returns the status and the Ready condition that the row implies. */
  ApplyOutcome<StreamStatus> outcome() {
    StreamStatus facts = facts();
    return switch (String.valueOf(facts.phase())) {
      case "Running" -> ApplyOutcome.asSpecified(facts, summary(facts));
      case "Suspended" ->
          new ApplyOutcome<>(facts, true, Reason.SUSPENDED_BY_USER, "suspended; " + summary(facts));
      case "Copying" ->
          new ApplyOutcome<>(facts, null, Reason.LOADING, "copying; " + summary(facts));
      case "Retrying" -> new ApplyOutcome<>(facts, false, Reason.DEPENDENCY_UNREACHABLE, error());
      case "Failed" -> new ApplyOutcome<>(facts, false, failureReason(), error());
      case "Degraded" -> new ApplyOutcome<>(facts, false, Reason.STREAM_FAILED, error());
      case "Dropping" ->
          new ApplyOutcome<>(
              facts,
              false,
              Reason.DELETING,
              "the source is not released yet"
                  + (text(Column.ERROR) == null ? "" : ": " + error())
                  + " (DROP STREAM … FORCE gives up)");
      default -> new ApplyOutcome<>(facts, null, Reason.PROGRESSING, "the stream is starting");
    };
  }

  /** A missing table or connection does not stall: it may be part of the same deployment. */
  private Reason failureReason() {
    String code = text(Column.ERROR_CODE);
    if (ErrorCode.TABLE_NOT_FOUND.name().equals(code)) {
      return Reason.TABLE_NOT_FOUND;
    }
    return ErrorCode.RESOURCE_NOT_FOUND.name().equals(code)
        ? Reason.REFERENCE_NOT_FOUND
        : Reason.STREAM_FAILED;
  }

  private String error() {
    return StatusFailures.ofStream(
        text(Column.ERROR_CODE),
        text(Column.ERROR) + (text(Column.HINT) == null ? "" : "; " + text(Column.HINT)));
  }

  private static String summary(StreamStatus facts) {
    return String.format(
        Locale.ROOT,
        "%s%,d %s applied, %,d rejected%s",
        facts.lagSeconds() == null ? "" : "lag " + facts.lagSeconds() + " s, ",
        facts.appliedRows(),
        Long.valueOf(1).equals(facts.appliedRows()) ? "row" : "rows",
        facts.rejectedRows(),
        facts.warnings().isEmpty() ? "" : "; warning: " + facts.warnings().getFirst());
  }

  private StreamStatus facts() {
    Map<String, String> offsets = new TreeMap<>();
    json(Column.OFFSETS).properties().forEach(e -> offsets.put(e.getKey(), e.getValue().asText()));
    String warnings = text(Column.WARNINGS);
    String rejection = text(Column.LAST_REJECTION);
    return new StreamStatus(
        List.of(),
        null,
        text(Column.ID),
        text(Column.SOURCE),
        text(Column.PHASE),
        number(Column.LAG_SECONDS),
        number(Column.LAG_RECORDS),
        number(Column.LAG_BYTES),
        offsets,
        number(Column.APPLIED_ROWS),
        number(Column.REJECTED_ROWS),
        rejection == null ? null : StatusText.ofInput(rejection, "SHOW STREAMS"),
        text(Column.LAST_COMMIT_TIME),
        warnings == null ? List.of() : warnings.lines().toList(),
        number(Column.TABLE_COUNT),
        number(Column.FAILED_TABLES),
        json(Column.TABLE_STATUS).valueStream().map(StreamRow::table).toList(),
        null);
  }

  private static StreamTableStatus table(JsonNode table) {
    String hint = table.has("hint") ? "; " + table.get("hint").asText() : "";
    return new StreamTableStatus(
        table.path("source").asText(),
        table.path("target").asText(),
        table.path("phase").asText(),
        table.has("error")
            ? StatusFailures.ofStream(
                table.path("errorCode").asText(), table.get("error").asText() + hint)
            : null);
  }

  @SuppressWarnings("EnumOrdinal") // the constants are declared in the order of the columns
  private JsonNode value(Column column) {
    return row.path(column.ordinal());
  }

  private @Nullable String text(Column column) {
    return value(column).textValue();
  }

  private @Nullable Long number(Column column) {
    return value(column).isNull() || value(column).isMissingNode() ? null : value(column).asLong();
  }

  private JsonNode json(Column column) {
    try {
      return JsonMappers.STRICT.readTree(value(column).asText("{}"));
    } catch (JsonProcessingException e) {
      throw new WeirException(ErrorCode.INTERNAL, "SHOW STREAMS returned invalid JSON", null, e);
    }
  }
}
