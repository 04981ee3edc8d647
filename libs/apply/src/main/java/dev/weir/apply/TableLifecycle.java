package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.apply.table.TablePlan;
import dev.weir.apply.table.TableSettings;
import dev.weir.client.RestClient;
import dev.weir.contracts.owner.MissingObject;
import dev.weir.crds.DeletionPolicy;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableStatus;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Deletes the table of a Table resource, and handles a table that is gone. Stateless. */
final class TableLifecycle {
  private TableLifecycle() {}

  /**
   * Undrops the table that was pruned with an earlier resource, and returns its description. A
   * table that cannot take the spec stays dropped: deleting the resource is how a primary key is
   * changed.
   */
  static Optional<JsonNode> recover(RestClient api, Table resource, Claim claim) {
    String uuid = claim.objectId();
    if (uuid == null || !claim.isReleased() || !claim.locate(uuid).newest()) {
      return Optional.empty();
    }
    RestSqlRunner.run(
        api, "CREATE NAMESPACE IF NOT EXISTS " + SqlText.name(resource.getSpec().namespace()));
    RestSqlRunner.run(api, "UNDROP TABLE " + TablePlan.quotedName(resource));
    JsonNode stored = api.get(TableKind.path(resource));
    if (TablePlan.of(resource, stored).problems().isEmpty() || omitsColumns(resource, stored)) {
      claim.bind(uuid);
      return Optional.of(stored);
    }
    drop(api, resource);
    return Optional.empty();
  }

  /**
   * A spec that has only some of the table's columns is outdated, and does not define a new table.
   */
  private static boolean omitsColumns(Table resource, JsonNode stored) {
    Set<String> present = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    stored.path("columns").forEach(column -> present.add(column.path("name").asText()));
    List<String> declared =
        resource.getSpec().columns().stream().map(column -> column.name()).toList();
    return !declared.isEmpty() && declared.size() < present.size() && present.containsAll(declared);
  }

  /** Explains why an absent table must not be created; empty if it may be. */
  static Optional<String> findLoss(Table resource, Claim claim) {
    TableStatus status = resource.getStatus();
    String uuid = claim.objectId() == null && status != null ? status.uuid() : claim.objectId();
    if (uuid == null || claim.isReleased()) {
      return Optional.empty();
    }
    MissingObject found = claim.locate(uuid);
    String name = TablePlan.fullName(resource);
    if (found.renamedTo() != null) {
      return Optional.of(
          "table %s was renamed to %s manually: rename it back, or replace this resource with one for the new name"
              .formatted(name, found.renamedTo()));
    }
    if (found.retained()) {
      return Optional.of(
          "table %s was dropped manually: run UNDROP TABLE %s. For an empty table, run PURGE TABLE instead, then delete this resource and apply it again"
              .formatted(name, TablePlan.quotedName(resource)));
    }
    // A UUID that only the status has may belong to an earlier Warehouse of the same name.
    return claim.objectId() == null
        ? Optional.empty()
        : Optional.of(
            "table %s was dropped manually and cannot be undropped: create it in SQL, or delete this resource and apply it again for an empty table"
                .formatted(name));
  }

  /** Applies the deletion policy, and describes the outcome. */
  static String delete(RestClient api, Table resource, Claim claim) {
    String name = TablePlan.appliedName(resource);
    String kept = "table " + name + " was kept with its data: ";
    if (!name.equals(TablePlan.fullName(resource))) {
      return kept + "the resource no longer declares it";
    }
    JsonNode stored = api.find(TableKind.path(resource)).orElse(null);
    if (stored == null) {
      claim.retainRecord();
      return "table "
          + name
          + (claim.team() == null
              ? " did not exist"
              : " did not exist, or is not visible to the team");
    }
    String uuid = stored.path("uuid").asText();
    boolean applied =
        (uuid.equals(claim.objectId()) || TableSettings.isManaged(stored))
            && !ApplyResult.hasReason(resource, Reason.ALREADY_OWNED);
    if (applied) {
      claim.bindDeleted(uuid);
    }
    // Also before a drop, so that UNDROP returns an unmanaged table.
    TablePlan.release(resource, stored).ifPresent(statement -> RestSqlRunner.run(api, statement));
    if (resource.getSpec().deletionPolicy() == DeletionPolicy.RETAIN) {
      return kept + "its deletionPolicy is Retain";
    }
    if (!applied) {
      return kept + "the resource never applied it";
    }
    claim.retainRecord();
    drop(api, resource);
    return "table "
        + name
        + " was dropped: its deletionPolicy is Delete; UNDROP TABLE or applying it again restores it";
  }

  private static void drop(RestClient api, Table resource) {
    RestSqlRunner.run(api, "DROP TABLE IF EXISTS " + TablePlan.quotedName(resource));
  }
}
