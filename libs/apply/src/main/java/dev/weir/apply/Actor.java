package dev.weir.apply;

import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.attachment.Attachment;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.Warehouse;
import org.jspecify.annotations.Nullable;

/**
 * The principal as which one resource is validated and applied.
 *
 * @param admin the administrator's client, which only maintains ownership records for a team
 * @param team the namespace of the team; null for the administrator
 * @param refusal why the Warehouse does not accept the resource; null if it does
 */
record Actor(RestClient admin, @Nullable String team, @Nullable String refusal) {

  static Actor of(RestClient admin, WeirResource<?, ?> resource, ResourceLookup lookup) {
    WarehouseKey key = WarehouseKey.of(resource);
    String namespace = resource.namespaceOrDefault();
    if (!(lookup.find(Kind.WAREHOUSE, key.namespace(), key.name()).orElse(null)
        instanceof Warehouse warehouse)) {
      return isAttached(resource)
          ? new Actor(admin, namespace, "Warehouse " + key + " does not exist")
          : new Actor(admin, null, null);
    }
    return switch (Attachment.of(resource, warehouse)) {
      case Attachment.AsAdministrator unused -> new Actor(admin, null, null);
      case Attachment.AsTeam unused -> new Actor(admin, namespace, null);
      case Attachment.Refused refused -> new Actor(admin, namespace, refused.message());
    };
  }

  /** Returns whether the resource's Warehouse is in another namespace. */
  static boolean isAttached(WeirResource<?, ?> resource) {
    return !WarehouseKey.of(resource).namespace().equals(resource.namespaceOrDefault());
  }

  boolean isTeam() {
    return team != null;
  }

  /**
   * Returns the client that acts as this principal.
   *
   * @throws WeirException PERMISSION_DENIED if the Warehouse does not accept the resource
   */
  RestClient api() {
    if (refusal != null) {
      throw new WeirException(ErrorCode.PERMISSION_DENIED, refusal);
    }
    return team == null ? admin : admin.asTeam(team);
  }
}
