package dev.weir.meta.rest;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.meta.catalog.CatalogListing.Page;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.rest.CatalogHandlers;
import org.apache.iceberg.rest.RESTUtil;
import org.apache.iceberg.rest.requests.CreateNamespaceRequest;
import org.apache.iceberg.rest.requests.UpdateNamespacePropertiesRequest;
import org.apache.iceberg.rest.responses.ListNamespacesResponse;
import org.apache.iceberg.rest.responses.UpdateNamespacePropertiesResponse;

/** Handles the Iceberg REST routes for namespaces. */
final class NamespaceRoutes {
  private NamespaceRoutes() {}

  static CatalogResponse list(RestCall call) {
    String encoded = call.request().query().get("parent");
    Namespace parent =
        encoded == null || encoded.isEmpty()
            ? Namespace.empty()
            : RESTUtil.namespaceFromQueryParam(encoded);
    if (!parent.isEmpty()) {
      call.authorizer().requireVisible(parent);
    }
    Paging paging = Paging.of(call.request().query());
    List<Namespace> names = new ArrayList<>();
    String token = paging.token();
    do {
      Page<Namespace> page =
          call.listing().namespaces(parent, call.authorizer()::isVisible, token, paging.size());
      names.addAll(page.names());
      token = page.nextToken();
    } while (paging.unpaged() && token != null);
    return CatalogResponse.ok(
        ListNamespacesResponse.builder().addAll(names).nextPageToken(token).build());
  }

  static CatalogResponse create(RestCall call) {
    CreateNamespaceRequest request = call.body(CreateNamespaceRequest.class);
    request.validate();
    Namespace namespace = request.namespace();
    int parentLength = Math.max(0, namespace.length() - 1);
    call.authorizer()
        .require(Privilege.CREATE, Namespace.of(Arrays.copyOf(namespace.levels(), parentLength)));
    return CatalogResponse.ok(CatalogHandlers.createNamespace(call.catalog(), request));
  }

  static CatalogResponse load(RestCall call) {
    call.authorizer().requireVisible(call.namespace());
    return CatalogResponse.ok(CatalogHandlers.loadNamespace(call.catalog(), call.namespace()));
  }

  static CatalogResponse exists(RestCall call) {
    call.authorizer().requireVisible(call.namespace());
    CatalogHandlers.namespaceExists(call.catalog(), call.namespace());
    return CatalogResponse.NO_CONTENT;
  }

  static CatalogResponse drop(RestCall call) {
    call.authorizer().requireVisible(call.namespace());
    call.authorizer().require(Privilege.DROP, call.namespace());
    CatalogHandlers.dropNamespace(call.catalog(), call.namespace());
    return CatalogResponse.NO_CONTENT;
  }

  /**
   * Updates namespace properties atomically. Iceberg's own handler is not used, because it sets and
   * removes in two steps.
   */
  static CatalogResponse update(RestCall call) {
    UpdateNamespacePropertiesRequest request = call.body(UpdateNamespacePropertiesRequest.class);
    request.validate();
    call.authorizer().requireVisible(call.namespace());
    call.authorizer().require(Privilege.ALTER, call.namespace());
    Set<String> removals = new HashSet<>(request.removals());
    Set<String> removed = call.namespaces().update(call.namespace(), request.updates(), removals);
    removals.removeAll(removed);
    return CatalogResponse.ok(
        UpdateNamespacePropertiesResponse.builder()
            .addMissing(removals)
            .addUpdated(request.updates().keySet())
            .addRemoved(removed)
            .build());
  }

  /** Returns the response to a repeated update request that was already committed. */
  static CatalogResponse replayedUpdate(RestCall call) {
    UpdateNamespacePropertiesRequest request = call.body(UpdateNamespacePropertiesRequest.class);
    return CatalogResponse.ok(
        UpdateNamespacePropertiesResponse.builder()
            .addUpdated(request.updates().keySet())
            .addRemoved(request.removals())
            .build());
  }

  /** Returns the response to a repeated create request that was already committed. */
  static CatalogResponse replayedCreate(RestCall call) {
    CreateNamespaceRequest request = call.body(CreateNamespaceRequest.class);
    return CatalogResponse.ok(CatalogHandlers.loadNamespace(call.catalog(), request.namespace()));
  }
}
