package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.ApplyResult;
import dev.weir.apply.status.BudgetHealth;
import dev.weir.client.RestClient;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.role.Privilege;
import dev.weir.crds.role.RoleGrant;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.role.WarehouseRoleSpec;
import dev.weir.crds.role.WarehouseRoleStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies WarehouseRole resources. Replaces the whole role, and only if it differs from the stored
 * role or is not yet marked as managed.
 */
final class RoleKind implements KindApplier<WarehouseRole, WarehouseRoleStatus> {

  @Override
  public List<Reference> references(WarehouseRole resource) {
    return Reference.of(resource.getSpec().warehouseRef(), null);
  }

  @Override
  public ApplyOutcome<WarehouseRoleStatus> apply(
      RestClient api, WarehouseRole resource, Claim claim) {
    WarehouseRoleSpec spec = resource.getSpec();
    ObjectNode desiredRole = desired(spec);
    String path = path(name(resource));
    JsonNode stored = api.find(path).orElse(null);
    // The write also marks the role as managed.
    if (stored == null
        || !normalize(stored).equals(desiredRole)
        || !stored.path("managed").asBoolean()) {
      stored = api.put(path, desiredRole);
    }
    claim.bind(name(resource));
    BudgetHealth budget = BudgetHealth.apply(api, name(resource), spec.budget());
    int members = spec.members().size();
    int grants = spec.grants().size();
    WarehouseRoleStatus status =
        new WarehouseRoleStatus(List.of(), null, name(resource), members, grants, null);
    List<String> closed =
        stored
            .path("closedTables")
            .valueStream()
            .map(
                table ->
                    table.path("table").asText()
                        + " is closed to the role: "
                        + table.path("reason").asText())
            .toList();
    if (!closed.isEmpty()) {
      return new ApplyOutcome<>(
          status,
          false,
          Reason.TABLE_CLOSED,
          String.join("; ", closed) + ". Change rowFilter or columnMasks in spec.grants.");
    }
    String warnings =
        String.join(" ", stored.path("warnings").valueStream().map(JsonNode::asText).toList());
    return ApplyOutcome.asSpecified(
            status,
            ApplyOutcome.count(members, "member")
                + ", "
                + ApplyOutcome.count(grants, "grant")
                + (warnings.isEmpty() ? "" : "; warning: " + warnings))
        .with(budget);
  }

  /** Builds the request body. Members and grants are sorted, because their order is irrelevant. */
  static ObjectNode desired(WarehouseRoleSpec spec) {
    ObjectNode role = RestClient.object();
    spec.members().stream().sorted().distinct().forEach(role.withArray("members")::add);
    ArrayNode grants = role.withArray("grants");
    Map<String, RoleGrant> byObject = new TreeMap<>();
    spec.grants().forEach(grant -> byObject.put(grant.object(), grant));
    for (RoleGrant grant : byObject.values()) {
      ObjectNode body = grants.addObject().put("object", grant.object());
      grant.privileges().stream()
          .sorted()
          .map(Enum::name)
          .forEach(body.withArray("privileges")::add);
      if (grant.rowFilter() != null && !grant.rowFilter().isBlank()) {
        body.put("rowFilter", grant.rowFilter().strip());
      }
      if (!grant.columnMasks().isEmpty()) {
        new TreeMap<>(grant.columnMasks()).forEach(body.withObject("columnMasks")::put);
      }
    }
    return role;
  }

  /** Converts a stored role to the form of {@link #desired}, for comparison. */
  private static ObjectNode normalize(JsonNode stored) {
    ObjectNode role = RestClient.object();
    ArrayNode members = role.withArray("members");
    sortedStrings(stored.path("members")).forEach(members::add);
    ArrayNode grants = role.withArray("grants");
    Map<String, JsonNode> byObject = new TreeMap<>();
    stored.path("grants").forEach(grant -> byObject.put(grant.path("object").asText(), grant));
    for (JsonNode grant : byObject.values()) {
      ObjectNode body = grants.addObject().put("object", grant.path("object").asText());
      ArrayNode privileges = body.withArray("privileges");
      Arrays.stream(Privilege.values())
          .map(Enum::name)
          .filter(sortedStrings(grant.path("privileges"))::contains)
          .forEach(privileges::add);
      if (!grant.path("rowFilter").asText("").isEmpty()) {
        body.put("rowFilter", grant.path("rowFilter").asText());
      }
      Map<String, String> masks = new TreeMap<>();
      grant
          .path("columnMasks")
          .properties()
          .forEach(mask -> masks.put(mask.getKey(), mask.getValue().asText()));
      if (!masks.isEmpty()) {
        masks.forEach(body.withObject("columnMasks")::put);
      }
    }
    return role;
  }

  private static List<String> sortedStrings(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).sorted().distinct().toList();
  }

  @Override
  public WarehouseRoleStatus status(
      WarehouseRole resource,
      @Nullable WarehouseRoleStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return facts == null
        ? new WarehouseRoleStatus(conditions, generation, null, 0, 0, lastError)
        : new WarehouseRoleStatus(
            conditions, generation, facts.role(), facts.members(), facts.grants(), lastError);
  }

  @Override
  public String delete(RestClient api, WarehouseRole resource, Claim claim) {
    boolean applied =
        claim.objectId() != null
            || ApplyResult.isApplied(resource)
            || api.find(path(name(resource)))
                .map(role -> role.path("managed").asBoolean())
                .orElse(true);
    return applied
        ? deleteNamed(api, name(resource))
        : "role " + name(resource) + " was kept: the resource never applied it";
  }

  @Override
  public Optional<String> findAppliedName(WarehouseRole resource) {
    return Optional.ofNullable(resource.getStatus()).map(WarehouseRoleStatus::role);
  }

  @Override
  public String deleteNamed(RestClient api, String name) {
    return api.deleteIfExists(path(name))
        ? "role " + name + " was deleted; its members have lost its privileges"
        : "role " + name + " did not exist";
  }

  private static String path(String name) {
    return "/api/v1/roles/" + RestClient.encode(name);
  }

  static String name(WarehouseRole resource) {
    String name = resource.getSpec().roleName();
    return name == null ? resource.getMetadata().getName() : name;
  }
}
