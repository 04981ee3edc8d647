package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies Model resources through the web service, which checks them against their tables. */
final class ModelKind implements KindApplier<Model, ModelStatus> {
  private static final String COLLECTION = "/api/v1/models";

  @Override
  public List<Reference> references(Model resource) {
    return Reference.of(resource.getSpec().warehouseRef(), null);
  }

  @Override
  public ApplyOutcome<ModelStatus> apply(RestClient api, Model resource, Claim claim) {
    JsonNode status = WebContent.apply(api, COLLECTION, resource, claim);
    ModelStatus facts = JsonMappers.LENIENT.convertValue(status, ModelStatus.class);
    if (facts.lastError() != null) {
      // The spec is stored, but its tables have changed since. This code is retried.
      throw new WeirException(ErrorCode.INVALID_RESOURCE, facts.lastError(), null);
    }
    return ApplyOutcome.asSpecified(facts, "the model matches its tables");
  }

  @Override
  public ApplyOutcome<ModelStatus> check(RestClient api, Model resource) {
    WebContent.check(api, COLLECTION, resource);
    return KindApplier.super.check(api, resource);
  }

  @Override
  public ModelStatus status(
      Model resource,
      @Nullable ModelStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return facts == null
        ? new ModelStatus(conditions, generation, null, List.of(), null, lastError)
        : new ModelStatus(
            conditions, generation, facts.measures(), facts.joins(), facts.url(), lastError);
  }

  @Override
  public String delete(RestClient api, Model resource, Claim claim) {
    return WebContent.delete(api, COLLECTION, resource, claim);
  }
}
