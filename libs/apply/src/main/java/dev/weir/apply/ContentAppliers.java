package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.connection.ConnectionStatus;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardStatus;
import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelStatus;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookStatus;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportStatus;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.role.WarehouseRoleStatus;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.stream.StreamStatus;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.yaml.ResourceWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reconciles content resources (such as Tables, Dashboards and Reports) with one warehouse.
 * Thread-safe.
 */
public final class ContentAppliers {
  private static final Applier<Table, TableStatus> TABLES = new Applier<>(new TableKind());
  private static final Applier<Model, ModelStatus> MODELS = new Applier<>(new ModelKind());
  private static final Applier<Dashboard, DashboardStatus> DASHBOARDS =
      new Applier<>(new DashboardKind());
  private static final Applier<Notebook, NotebookStatus> NOTEBOOKS =
      new Applier<>(new NotebookKind());
  private static final Applier<WarehouseRole, WarehouseRoleStatus> ROLES =
      new Applier<>(new RoleKind());
  private static final Applier<Report, ReportStatus> REPORTS = new Applier<>(new ReportKind());
  private static final Applier<Connection, ConnectionStatus> CONNECTIONS =
      new Applier<>(new ConnectionKind());
  private static final Applier<Stream, StreamStatus> STREAMS = new Applier<>(new StreamKind());

  private final RestClient api;
  private final ResourceLookup lookup;

  /**
   * Creates the appliers.
   *
   * @param api client of the warehouse, with an administrator's token
   * @param lookup resolves references to other resources
   */
  public ContentAppliers(RestClient api, ResourceLookup lookup) {
    this.api = api;
    this.lookup = lookup;
  }

  /**
   * Returns the client that acts as the resource's principal: its team, or the administrator.
   *
   * @throws WeirException PERMISSION_DENIED if the Warehouse does not accept the resource
   */
  public RestClient clientOf(WeirResource<?, ?> resource) {
    return actorOf(api, resource).api();
  }

  Actor actorOf(RestClient admin, WeirResource<?, ?> resource) {
    return Actor.of(admin, resource, lookup);
  }

  /**
   * Makes one attempt to apply a resource. Applying an unchanged resource again writes nothing and
   * returns an equal status.
   *
   * @param resource the stored resource, including its last status
   * @param now the transition time for conditions
   * @throws WeirException BAD_REQUEST if the kind is not a content kind; all other failures are
   *     reported as conditions
   */
  public ApplyResult apply(WeirResource<?, ?> resource, Instant now) {
    return switch (resource) {
      case Table table -> TABLES.apply(api, table, lookup, now);
      case Model model -> MODELS.apply(api, model, lookup, now);
      case Dashboard dashboard -> DASHBOARDS.apply(api, dashboard, lookup, now);
      case Notebook notebook -> NOTEBOOKS.apply(api, notebook, lookup, now);
      case ServiceUser user -> ServiceUserKind.applier(now).apply(api, user, lookup, now);
      case WarehouseRole role -> ROLES.apply(api, role, lookup, now);
      case Report report -> REPORTS.apply(api, report, lookup, now);
      case Connection connection -> CONNECTIONS.apply(api, connection, lookup, now);
      case Stream stream -> {
        // The warehouse retries a Stream by itself, so every status other than Ready can change.
        ApplyResult applied = STREAMS.apply(api, stream, lookup, now);
        yield new ApplyResult(applied.status(), !applied.isReady());
      }
      default -> throw notContent(resource);
    };
  }

  /**
   * Performs a dry run of {@link #apply}: predicts its result as far as possible without writing.
   * The {@code Accepted} and {@code ResolvedRefs} conditions, including their messages, are the
   * same as in a real run.
   *
   * @param resource the resource that the caller wants to store
   * @param now the transition time for conditions
   * @throws WeirException like {@link #apply}
   */
  public ApplyResult check(WeirResource<?, ?> resource, Instant now) {
    return switch (resource) {
      case Table table -> TABLES.check(api, table, lookup, now);
      case Model model -> MODELS.check(api, model, lookup, now);
      case Dashboard dashboard -> DASHBOARDS.check(api, dashboard, lookup, now);
      case Notebook notebook -> NOTEBOOKS.check(api, notebook, lookup, now);
      case ServiceUser user -> ServiceUserKind.applier(now).check(api, user, lookup, now);
      case WarehouseRole role -> ROLES.check(api, role, lookup, now);
      case Report report -> REPORTS.check(api, report, lookup, now);
      case Connection connection -> CONNECTIONS.check(api, connection, lookup, now);
      case Stream stream -> STREAMS.check(api, stream, lookup, now);
      default -> throw notContent(resource);
    };
  }

  /**
   * Warns of the content that applying a changed Table or Model would break, and of the base tables
   * that a WarehouseRole leaves open. Writes nothing, and returns no warnings if the warehouse is
   * unreachable.
   *
   * @param admission whether the result must arrive within the admission webhook's timeout
   */
  public List<String> listWarnings(WeirResource<?, ?> resource, boolean admission) {
    if (!(resource instanceof Model
        || resource instanceof WarehouseRole
        || (resource instanceof Table table && table.getSpec().dynamic() != null))) {
      return List.of();
    }
    ObjectNode desired = ResourceWriter.toTree(resource);
    desired.remove("status");
    try {
      return clientOf(resource)
          .post(Claim.path(resource, "warnings") + "&admission=" + admission, desired)
          .path("warnings")
          .valueStream()
          .map(JsonNode::asText)
          .toList();
    } catch (WeirException unavailable) {
      return List.of();
    }
  }

  /**
   * Returns the status of a resource whose warehouse does not exist or is not reachable yet.
   *
   * @param reason the reason for the conditions
   * @param message describes what the resource is waiting for
   * @param now the transition time for conditions
   * @throws WeirException BAD_REQUEST if the kind is not a content kind
   */
  public static ApplyResult postpone(
      WeirResource<?, ?> resource, Reason reason, String message, Instant now) {
    return switch (resource) {
      case Table table -> TABLES.postpone(table, reason, message, now);
      case Model model -> MODELS.postpone(model, reason, message, now);
      case Dashboard dashboard -> DASHBOARDS.postpone(dashboard, reason, message, now);
      case Notebook notebook -> NOTEBOOKS.postpone(notebook, reason, message, now);
      case ServiceUser user -> ServiceUserKind.postpone(user, reason, message, now);
      case WarehouseRole role -> ROLES.postpone(role, reason, message, now);
      case Report report -> REPORTS.postpone(report, reason, message, now);
      case Connection connection -> CONNECTIONS.postpone(connection, reason, message, now);
      case Stream stream -> STREAMS.postpone(stream, reason, message, now);
      default -> throw notContent(resource);
    };
  }

  /**
   * Removes the objects that a resource created, as far as its deletion policy allows. An object
   * that another resource declares is kept.
   *
   * @return a description of the outcome for the user
   * @throws WeirException if the deletion fails; retry later
   */
  public String delete(WeirResource<?, ?> resource) {
    return switch (resource) {
      case Table table -> TABLES.delete(api, table, lookup);
      case Model model -> MODELS.delete(api, model, lookup);
      case Dashboard dashboard -> DASHBOARDS.delete(api, dashboard, lookup);
      case Notebook notebook -> NOTEBOOKS.delete(api, notebook, lookup);
      case ServiceUser user -> ServiceUserKind.deleteWithSecret(api, user, lookup);
      case WarehouseRole role -> ROLES.delete(api, role, lookup);
      case Report report -> REPORTS.delete(api, report, lookup);
      case Connection connection -> CONNECTIONS.delete(api, connection, lookup);
      case Stream stream -> STREAMS.delete(api, stream, lookup);
      default -> throw notContent(resource);
    };
  }

  /**
   * Returns the status of a deleted Stream, or empty once the warehouse has released its source.
   *
   * @throws WeirException if the warehouse is unreachable
   */
  public Optional<ApplyResult> findRemaining(Stream stream, Instant now) {
    return StreamKind.findRemaining(api, stream)
        .map(outcome -> STREAMS.attempt(stream, lookup, now, deleted -> outcome));
  }

  private static WeirException notContent(WeirResource<?, ?> resource) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        resource.label() + " is not a content resource",
        "this resource kind is reconciled by the operator, or by the Weir server in "
            + "standalone mode");
  }
}
