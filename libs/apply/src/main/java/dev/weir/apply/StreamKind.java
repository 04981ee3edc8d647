package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.stream.StreamStatus;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies Stream resources with CREATE OR REPLACE STREAM, and copies the state that the warehouse
 * reports into their status.
 */
final class StreamKind implements KindApplier<Stream, StreamStatus> {
  @Override
  public List<Reference> references(Stream resource) {
    return Reference.of(resource.getSpec().warehouseRef(), resource.getSpec().computeClusterRef());
  }

  @Override
  public ApplyOutcome<StreamStatus> apply(RestClient api, Stream resource, Claim claim) {
    ObjectNode settings = StreamSettingsJson.of(resource.getSpec());
    Optional<StreamRow> row = StreamRow.find(api, name(resource));
    if (row.isEmpty() || row.get().isDropping() || !row.get().settings().equals(settings)) {
      RestSqlRunner.run(api, create(resource, settings));
      row = StreamRow.find(api, name(resource));
    }
    claim.bind(name(resource));
    return row.orElseThrow(
            () -> new WeirException(ErrorCode.COMMIT_CONFLICT, "the stream was dropped meanwhile"))
        .outcome();
  }

  @Override
  public ApplyOutcome<StreamStatus> check(RestClient api, Stream resource) {
    String sql = create(resource, StreamSettingsJson.of(resource.getSpec()));
    JsonNode unused = api.post("/api/v1/queries/describe", RestClient.object().put("sql", sql));
    return KindApplier.super.check(api, resource);
  }

  private static String create(Stream resource, ObjectNode settings) {
    return "CREATE OR REPLACE STREAM %s AS %s"
        .formatted(SqlText.name(name(resource)), SqlText.string(settings.toString()));
  }

  @Override
  public StreamStatus status(
      Stream resource,
      @Nullable StreamStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    String error =
        conditions.stream()
            .filter(condition -> condition.type().equals(ConditionType.READY.text()))
            .filter(condition -> condition.status().equals(Condition.FALSE))
            .map(Condition::message)
            .findFirst()
            .orElse(null);
    return (facts == null ? StreamStatus.EMPTY : facts).with(conditions, generation, error);
  }

  /** Returns once the warehouse has stored the request; it then retries until it succeeds. */
  @Override
  public String delete(RestClient api, Stream resource, Claim claim) {
    String name = name(resource);
    if (claim.objectId() == null
        && (resource.getStatus() == null || resource.getStatus().id() == null)) {
      return "stream " + name + " was not dropped: the resource never applied it";
    }
    List<String> warnings = List.of();
    if (StreamRow.find(api, name).filter(row -> !row.isDropping()).isPresent()) {
      warnings = RestSqlRunner.runForWarnings(api, "DROP STREAM IF EXISTS " + SqlText.name(name));
    }
    return StreamRow.find(api, name)
        .map(row -> "stream " + name + " is being dropped: " + row.outcome().message())
        .orElse(
            ("stream " + name + " was dropped; its tables were kept. " + String.join(" ", warnings))
                .replaceFirst("\\. $", ""));
  }

  /** Returns the state of a deleted Stream, or empty once it has released its source. */
  static Optional<ApplyOutcome<StreamStatus>> findRemaining(RestClient api, Stream resource) {
    return StreamRow.find(api, name(resource))
        .filter(StreamRow::isDropping)
        .map(StreamRow::outcome);
  }

  private static String name(Stream resource) {
    return resource.getMetadata().getName();
  }
}
