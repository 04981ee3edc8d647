package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.LastRun;
import dev.weir.apply.table.DynamicTablePlan;
import dev.weir.apply.table.TablePlan;
import dev.weir.client.RestClient;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.table.DynamicSpec;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableLoads;
import dev.weir.crds.table.TableStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies Table resources by comparing them with the catalog and running SQL statements for the
 * differences.
 */
final class TableKind implements KindApplier<Table, TableStatus> {
  /** Prefix of the table properties that record completed loads. The load ID follows the prefix. */
  private static final String LOADED = "weir.loaded.";

  /** Like {@link #LOADED}, for loads whose rows were removed. Initial data is loaded only once. */
  private static final String UNLOADED = "weir.unloaded.";

  @Override
  public List<Reference> references(Table resource) {
    List<Reference> references =
        new ArrayList<>(Reference.of(resource.getSpec().warehouseRef(), null));
    DynamicSpec dynamic = resource.getSpec().dynamic();
    if (dynamic != null && dynamic.computeClusterRef() != null) {
      references.add(
          new Reference(
              "spec.dynamic.computeClusterRef",
              Kind.COMPUTE_CLUSTER,
              dynamic.computeClusterRef().name()));
    }
    return references;
  }

  @Override
  public void authorize(RestClient team, Table resource) {
    TeamTables.authorize(team, resource);
  }

  @Override
  public ApplyOutcome<TableStatus> apply(RestClient api, Table resource, Claim claim) {
    String path = path(resource);
    JsonNode stored =
        api.find(path).or(() -> TableLifecycle.recover(api, resource, claim)).orElse(null);
    TablePlan plan = TablePlan.of(resource, stored);
    if (!plan.problems().isEmpty()) {
      return rejected(resource, stored, plan);
    }
    Optional<String> loss =
        stored == null ? TableLifecycle.findLoss(resource, claim) : Optional.empty();
    if (loss.isPresent()) {
      return new ApplyOutcome<>(resource.getStatus(), false, Reason.TABLE_MISSING, loss.get());
    }
    if (stored != null && DynamicTablePlan.hasOtherAuthor(stored, claim.team())) {
      plan = TablePlan.create(resource, true);
    }
    for (String statement : plan.statements()) {
      if (resource.getSpec().dynamic() == null) {
        RestSqlRunner.run(api, statement);
      } else {
        RestSqlRunner.run(api, statement, DynamicTablePlan.TIMEOUT);
      }
    }
    boolean changed = stored == null || !plan.statements().isEmpty();
    JsonNode now = changed ? api.get(path) : stored;
    claim.bind(now.path("uuid").asText());
    if (changed) {
      // Settings that refer to column IDs can be set only after the columns exist.
      List<String> remaining = TablePlan.of(resource, now).statements();
      remaining.forEach(statement -> RestSqlRunner.run(api, statement));
      // A new dynamic table is suspended by one of them.
      now = remaining.isEmpty() || resource.getSpec().dynamic() == null ? now : api.get(path);
    }
    TableStatus facts = facts(resource, now);
    int toLoad = TableLoads.pending(resource.getSpec(), facts).size();
    return toLoad == 0
        ? describe(api, resource, now)
        : new ApplyOutcome<>(facts, null, Reason.LOADING, toLoad + " files remain to be loaded");
  }

  @Override
  public ApplyOutcome<TableStatus> check(RestClient api, Table resource) {
    JsonNode stored = api.find(path(resource)).orElse(null);
    TablePlan plan = TablePlan.of(resource, stored);
    return plan.problems().isEmpty()
        ? KindApplier.super.check(api, resource)
        : rejected(resource, stored, plan);
  }

  private static ApplyOutcome<TableStatus> describe(
      RestClient api, Table resource, JsonNode stored) {
    ApplyOutcome<TableStatus> outcome =
        DynamicTablePlan.describe(counted(facts(resource, stored)), stored);
    // The refresh that would reveal an invalid query may be hours away.
    return outcome.health() instanceof LastRun refresh
            && !stored.at("/dynamic/suspended").asBoolean()
        ? outcome.with(QueryHealth.load(api, resource, refresh))
        : outcome;
  }

  private static ApplyOutcome<TableStatus> counted(TableStatus facts) {
    String rows = ApplyOutcome.count(facts.rows(), "row");
    List<String> warnings = facts.warnings();
    if (warnings.isEmpty()) {
      return ApplyOutcome.asSpecified(facts, rows);
    }
    String more =
        warnings.size() == 1 ? "" : " (" + (warnings.size() - 1) + " more in status.warnings)";
    return ApplyOutcome.asSpecified(facts, rows + "; warning: " + warnings.getFirst() + more);
  }

  static String path(Table resource) {
    return "/api/v1/catalog/"
        + RestClient.encode(resource.getSpec().namespace())
        + "/"
        + RestClient.encode(TablePlan.name(resource));
  }

  private static ApplyOutcome<TableStatus> rejected(
      Table resource, @Nullable JsonNode stored, TablePlan plan) {
    TableStatus before = resource.getStatus();
    return new ApplyOutcome<>(
        before != null && before.uuid() != null ? before : facts(resource, stored),
        false,
        Reason.INCOMPATIBLE_CHANGE,
        String.join("\n", plan.problems()));
  }

  static TableStatus facts(Table resource, @Nullable JsonNode stored) {
    JsonNode at = stored == null ? RestClient.object() : stored;
    return new TableStatus(
        List.of(),
        null,
        TablePlan.fullName(resource),
        at.path("uuid").asText(null),
        at.path("rows").asLong(),
        at.path("bytes").asLong(),
        at.path("files").asInt(),
        loaded(at),
        warnings(resource, at),
        null,
        DynamicTablePlan.status(at));
  }

  /** Returns the warnings of earlier loads. They are stored only in the resource status. */
  private static List<String> warnings(Table resource, JsonNode stored) {
    TableStatus before = resource.getStatus();
    return before == null ? List.of() : TableLoads.warningsOf(before, loaded(stored));
  }

  /**
   * Reads the completed loads from the table's properties, because the resource status may be
   * stale.
   */
  private static List<String> loaded(JsonNode stored) {
    return stored.path("properties").properties().stream()
        .map(Map.Entry::getKey)
        .filter(name -> name.startsWith(LOADED) || name.startsWith(UNLOADED))
        .map(name -> name.substring((name.startsWith(LOADED) ? LOADED : UNLOADED).length()))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public TableStatus status(
      Table resource,
      @Nullable TableStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    TableStatus known = facts == null ? facts(resource, null) : facts;
    return known.withConditions(conditions, generation, lastError);
  }

  @Override
  public String delete(RestClient api, Table resource, Claim claim) {
    return TableLifecycle.delete(api, resource, claim);
  }
}
