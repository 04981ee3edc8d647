package dev.weir.web.compute;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.SqlText;
import dev.weir.web.api.compute.StreamChange;
import dev.weir.web.api.compute.StreamResponse;
import dev.weir.web.api.compute.StreamTable;
import dev.weir.web.rows.NamedRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Manages Streams through the gateway's statements, which authorize, validate and audit.
 * Thread-safe.
 */
public final class StreamService {
  private final QueryGateway gateway;
  private final OwnershipStore owners;

  public StreamService(QueryGateway gateway, OwnershipStore owners) {
    this.gateway = gateway;
    this.owners = owners;
  }

  /** Lists all Streams, sorted by name. */
  public List<StreamResponse> list(Caller caller) {
    List<JsonNode> rows =
        NamedRows.read(run(caller, "SHOW STREAMS"), StreamOverviewService.STREAMS_MAX);
    Map<String, String> resources = new HashMap<>();
    owners.list(caller.tenant(), ManagedKind.STREAM).stream()
        .filter(ownership -> !ownership.released())
        .forEach(ownership -> resources.put(ownership.object(), ownership.owner()));
    return rows.stream()
        .map(row -> toResponse(row, resources.get(row.path("name").asText())))
        .toList();
  }

  private static StreamResponse toResponse(JsonNode row, @Nullable String resource) {
    return new StreamResponse(
        row.path("name").asText(),
        row.path("source").asText(),
        InternalJson.read(
            JsonMappers.LENIENT,
            row.path("settings").asText(),
            new TypeReference<Map<String, Object>>() {}),
        resource,
        row.path("phase").asText(),
        row.hasNonNull("lag_seconds") ? row.get("lag_seconds").asLong() : null,
        row.path("applied_rows").asLong(),
        row.path("rejected_rows").asLong(),
        row.path("last_rejection").textValue(),
        row.path("error").textValue(),
        row.path("hint").textValue(),
        row.path("warnings").asText("").lines().toList(),
        List.of(
            InternalJson.read(
                JsonMappers.LENIENT, row.path("table_status").asText("[]"), StreamTable[].class)),
        row.path("table_count").asInt(),
        row.path("foreign_slot").textValue());
  }

  /**
   * Creates or changes a Stream.
   *
   * @param onlyNew whether to fail with ALREADY_EXISTS instead of changing a Stream
   */
  public StreamChange put(
      Caller caller, String name, @Nullable Map<String, Object> settings, boolean onlyNew) {
    return change(
        caller,
        "%s STREAM %s AS %s"
            .formatted(
                onlyNew ? "CREATE" : "CREATE OR REPLACE",
                SqlText.name(name),
                SqlText.string(
                    InternalJson.write(
                        JsonMappers.STRICT, settings == null ? Map.of() : settings))));
  }

  public StreamChange adoptSlot(Caller caller, String name) {
    return change(caller, "ALTER STREAM " + SqlText.name(name) + " ADOPT SLOT");
  }

  public StreamChange delete(Caller caller, String name, boolean force) {
    return change(caller, "DROP STREAM " + SqlText.name(name) + (force ? " FORCE" : ""));
  }

  private StreamChange change(Caller caller, String sql) {
    QueryHandle result = run(caller, sql);
    return new StreamChange(
        result.readJsonRows(JsonMappers.STRICT, 1).path(0).path(0).asText(),
        result.status().warnings());
  }

  private QueryHandle run(Caller caller, String sql) {
    return gateway.runForJson(QueryRequest.of(caller, sql, Origin.WEB));
  }
}
