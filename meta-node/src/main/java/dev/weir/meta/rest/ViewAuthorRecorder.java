package dev.weir.meta.rest;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.meta.ViewAuthors;
import dev.weir.meta.catalog.WeirCatalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.rest.requests.CreateViewRequest;
import org.apache.iceberg.rest.requests.ImmutableCreateViewRequest;
import org.apache.iceberg.rest.requests.RenameTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import org.apache.iceberg.view.View;

/**
 * Records the caller of an Iceberg REST request as an {@linkplain ViewAuthors author} of a view.
 * Authors that an administrator sends are retained, because a gateway calls as an administrator on
 * behalf of its user. Stateless.
 */
final class ViewAuthorRecorder {
  /** Starts the properties that affect which rows and columns a view returns. */
  private static final String ENGINE_PREFIX = "weir.";

  private ViewAuthorRecorder() {}

  /** Returns the request with its caller as the author. */
  static CreateViewRequest onCreate(RestCall call, CreateViewRequest request) {
    Caller caller = callerOf(call);
    if (caller.admin() && request.properties().containsKey(ViewAuthors.DEFINED_BY)) {
      return request;
    }
    Map<String, String> properties = new HashMap<>(request.properties());
    properties.putAll(ViewAuthors.definedBy(caller));
    return ImmutableCreateViewRequest.copyOf(request).withProperties(properties);
  }

  /**
   * Returns the request with a last update that records its caller, if it changes the view's
   * meaning.
   */
  static UpdateTableRequest onUpdate(RestCall call, UpdateTableRequest request) {
    Caller caller = callerOf(call);
    List<String> keys = request.updates().stream().flatMap(ViewAuthorRecorder::keysOf).toList();
    boolean setsAuthors =
        keys.contains(ViewAuthors.DEFINED_BY) || keys.contains(ViewAuthors.ALTERED_BY);
    // A gateway also adds a version for a column comment, which must not remove the authors.
    if (caller.admin() && (setsAuthors || caller.id().equals(Ids.BUILT_IN_ADMIN))) {
      return request;
    }
    Map<String, String> authors = Map.of();
    if (request.updates().stream()
        .anyMatch(MetadataUpdate.SetCurrentViewVersion.class::isInstance)) {
      authors = ViewAuthors.definedBy(caller);
    } else if (setsAuthors) {
      throw new ForbiddenException(
          "The properties %s and %s record the authors of a view. Replace the view to become its author",
          ViewAuthors.DEFINED_BY, ViewAuthors.ALTERED_BY);
    } else if (keys.stream().anyMatch(key -> key.startsWith(ENGINE_PREFIX))) {
      authors =
          ViewAuthors.alteredBy(caller, call.catalog().loadView(call.relation()).properties());
    }
    List<MetadataUpdate> updates = new ArrayList<>(request.updates());
    updates.add(new MetadataUpdate.SetProperties(authors));
    return new UpdateTableRequest(request.requirements(), updates);
  }

  /** Adds the caller first, so that the view never has its new name without this author. */
  static void beforeRename(RestCall call, RenameTableRequest request) {
    // An idempotency key covers one write, which is the rename.
    WeirCatalog catalog = new WeirCatalog(call.context().forRequest(null));
    TableIdentifier target = request.destination();
    if (catalog.namespaceExists(target.namespace())
        && !catalog.viewExists(target)
        && !catalog.tableExists(target)) {
      View view = catalog.loadView(request.source());
      ViewAuthors.alteredBy(callerOf(call), view.properties())
          .forEach((key, value) -> view.updateProperties().set(key, value).commit());
    } else if (!callerOf(call).admin() && !target.equals(request.source())) {
      // The rename must not succeed if the obstacle disappears in the meantime.
      throw catalog.namespaceExists(target.namespace())
          ? new AlreadyExistsException(
              "Cannot rename %s to %s. The name already exists", request.source(), target)
          : new NoSuchNamespaceException("Namespace does not exist: %s", target.namespace());
    }
  }

  private static Stream<String> keysOf(MetadataUpdate update) {
    return switch (update) {
      case MetadataUpdate.SetProperties set -> set.updated().keySet().stream();
      case MetadataUpdate.RemoveProperties remove -> remove.removed().stream();
      default -> Stream.empty();
    };
  }

  private static Caller callerOf(RestCall call) {
    return Caller.of(call.authorizer().subject().principal());
  }
}
