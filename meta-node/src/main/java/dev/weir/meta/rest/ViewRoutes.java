package dev.weir.meta.rest;

import dev.weir.contracts.meta.v1.Privilege;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.rest.CatalogHandlers;
import org.apache.iceberg.rest.requests.CreateViewRequest;
import org.apache.iceberg.rest.requests.RegisterViewRequest;
import org.apache.iceberg.rest.requests.RenameTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequest;

/** Handles the Iceberg REST routes for views. */
final class ViewRoutes {
  private ViewRoutes() {}

  static CatalogResponse list(RestCall call) {
    return TableRoutes.list(call, true);
  }

  static CatalogResponse create(RestCall call) {
    CreateViewRequest request = call.body(CreateViewRequest.class);
    call.authorizer().require(Privilege.CREATE, call.namespace());
    if (request.location() != null) {
      call.authorizer().requireAdmin("choose the location of a view");
    }
    return CatalogResponse.ok(
        CatalogHandlers.createView(
            call.catalog(), call.namespace(), ViewAuthorRecorder.onCreate(call, request)));
  }

  static CatalogResponse load(RestCall call) {
    call.authorizer().requireViewVisible(call.relation());
    return CatalogResponse.ok(CatalogHandlers.loadView(call.catalog(), call.relation()));
  }

  static CatalogResponse exists(RestCall call) {
    call.authorizer().requireViewVisible(call.relation());
    CatalogHandlers.viewExists(call.catalog(), call.relation());
    return CatalogResponse.NO_CONTENT;
  }

  static CatalogResponse replace(RestCall call) {
    UpdateTableRequest request = call.body(UpdateTableRequest.class);
    call.authorizer().requireViewVisible(call.relation());
    call.authorizer().require(Privilege.ALTER, call.relation());
    if (request.updates().stream().anyMatch(MetadataUpdate.SetLocation.class::isInstance)) {
      call.authorizer().requireAdmin("choose the location of a view");
    }
    return CatalogResponse.ok(
        CatalogHandlers.updateView(
            call.catalog(), call.relation(), ViewAuthorRecorder.onUpdate(call, request)));
  }

  static CatalogResponse drop(RestCall call) {
    call.authorizer().requireViewVisible(call.relation());
    call.authorizer().require(Privilege.DROP, call.relation());
    CatalogHandlers.dropView(call.catalog(), call.relation());
    return CatalogResponse.NO_CONTENT;
  }

  static CatalogResponse rename(RestCall call) {
    RenameTableRequest request = call.body(RenameTableRequest.class);
    request.validate();
    call.authorizer().requireViewVisible(request.source());
    call.authorizer().requireRename(request.source(), request.destination());
    ViewAuthorRecorder.beforeRename(call, request);
    CatalogHandlers.renameView(call.catalog(), request);
    return CatalogResponse.NO_CONTENT;
  }

  static CatalogResponse register(RestCall call) {
    RegisterViewRequest request = call.body(RegisterViewRequest.class);
    call.authorizer().requireAdmin("register a view");
    return CatalogResponse.ok(
        CatalogHandlers.registerView(call.catalog(), call.namespace(), request));
  }

  /** Returns the response to a repeated create or replace request that was already committed. */
  static CatalogResponse replayed(RestCall call, TableIdentifier view) {
    call.authorizer().requireViewVisible(view);
    return CatalogResponse.ok(CatalogHandlers.loadView(call.catalog(), view));
  }
}
