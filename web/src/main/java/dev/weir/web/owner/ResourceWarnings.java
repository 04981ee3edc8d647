package dev.weir.web.owner;

import dev.weir.content.dependency.DependencyFinder;
import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.table.DynamicSpec;
import dev.weir.crds.table.Table;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Sharing;
import dev.weir.database.identity.ContentKind;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.chart.QueryChecks;
import dev.weir.web.model.ModelService;
import dev.weir.web.role.ModelExposure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Warns of the content that applying a changed Table or Model would break, and of the base tables
 * that a WarehouseRole leaves open. It runs no query. Callers must be administrators or teams.
 * Thread-safe.
 */
public record ResourceWarnings(
    ModelExposure exposure,
    QueryGateway gateway,
    CatalogService catalog,
    ModelService models,
    DependencyFinder dependents) {
  /**
   * Lists the warnings.
   *
   * @param object the name of the resource's object
   * @param json the resource
   * @param timeout limits the search for dependent content
   */
  public List<String> list(
      Caller caller, ManagedKind kind, String object, String json, Duration timeout) {
    return switch (kind) {
      case MODEL ->
          models
              .changes()
              .listWarnings(caller, object, json, content -> isVisible(caller, content), timeout);
      case ROLE ->
          exposure.listWarnings(
              caller,
              object,
              ResourceParser.parseOne(WarehouseRole.class, "request", json).getSpec());
      case TABLE -> {
        DynamicSpec dynamic =
            ResourceParser.parseOne(Table.class, "request", json).getSpec().dynamic();
        // An ordinary Table never loses a column.
        yield dynamic == null
            ? List.of()
            : DependencyWarnings.list(
                () ->
                    findRemoval(caller, object, dynamic)
                        .map(removal -> dependents.list(caller, removal, timeout))
                        .orElse(List.of()),
                content -> isVisible(caller, content),
                timeout);
      }
      default -> List.of();
    };
  }

  /** The warnings reach the author of the resource, who need not be a user of the warehouse. */
  private static boolean isVisible(Caller caller, ContentSummary content) {
    if (!caller.admin()) {
      return content.isOwnedBy(caller);
    }
    return content.identity().declared()
        || (content.key().kind() != ContentKind.REPORT
            && content.effectiveSharing().audience() == Sharing.Audience.EVERYONE);
  }

  /** Compares the columns of a dynamic table with those of its new query. */
  private Optional<Removal> findRemoval(Caller caller, String object, DynamicSpec dynamic) {
    TableName table = TableName.of(object, "");
    List<Removal.Column> current =
        catalog.findColumns(caller, table.namespace(), table.name()).orElse(List.of()).stream()
            .map(column -> new Removal.Column(column.name(), column.type()))
            .toList();
    List<Removal.Column> next = current.isEmpty() ? List.of() : describe(caller, dynamic);
    return next.isEmpty()
        ? Optional.empty()
        : Removal.ofReplacement(
            catalog.findName(caller, table.namespace(), table.name()), current, next);
  }

  /** Returns no columns for an invalid query, which leaves the table unchanged. */
  private List<Removal.Column> describe(Caller caller, DynamicSpec dynamic) {
    return new QueryChecks(
            gateway::describe,
            caller,
            ApiGroup.DEFAULT_NAMESPACE,
            dynamic.computeClusterRef(),
            Origin.of(Origin.Kind.SYSTEM))
        .describe("spec.dynamic.query", "the query", dynamic.query()).stream()
            .flatMap(description -> description.columns().stream())
            .map(column -> new Removal.Column(column.name(), storedType(column)))
            .toList();
  }

  /** Returns the type with which a table stores a column, such as DECIMAL for HUGEINT. */
  private static String storedType(ResultColumn column) {
    try {
      return LogicalType.derived(column.type()) != null
          ? column.type()
          : column.type().equals("ENUM")
              ? "VARCHAR"
              : SqlTypeNames.forDisplay(
                  IcebergTypeMapping.derived(column.name(), column.type(), new AtomicInteger()));
    } catch (WeirException unsupported) {
      return column.type();
    }
  }
}
