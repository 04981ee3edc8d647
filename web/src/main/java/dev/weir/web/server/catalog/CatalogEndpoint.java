package dev.weir.web.server.catalog;

import dev.weir.contracts.caller.Caller;
import dev.weir.web.DataServices;
import dev.weir.web.api.catalog.CatalogResponse;
import dev.weir.web.api.catalog.ColumnProfileResponse;
import dev.weir.web.api.catalog.DescriptionRequest;
import dev.weir.web.api.catalog.FileEntry;
import dev.weir.web.api.catalog.SnapshotEntry;
import dev.weir.web.api.catalog.TableResponse;
import dev.weir.web.api.dashboard.RowsResponse;
import dev.weir.web.api.lineage.LineageResponse;
import dev.weir.web.api.lineage.TableReadersResponse;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.catalog.ColumnProfiler;
import dev.weir.web.catalog.TableService;
import dev.weir.web.lineage.LineageService;
import dev.weir.web.lineage.RemovalService;
import dev.weir.web.lineage.TableReaderService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.RowsResponses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the tables and views that are visible to the caller. */
@Path("/api/v1/catalog")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Catalog")
public class CatalogEndpoint {
  private static final String IN_USE_DESCRIPTION =
      "Fails with IN_USE, naming the dependents, if dashboards, notebooks or reports "
          + "use the table or column, unless force is true.";

  private final CatalogService catalog;
  private final TableService tables;
  private final LineageService lineage;
  private final TableReaderService readers;
  private final RemovalService removals;
  private final ColumnProfiler profiler;

  public CatalogEndpoint(DataServices data, ColumnProfiler profiler) {
    this.catalog = data.catalog();
    this.tables = data.tables();
    this.lineage = data.lineage();
    this.readers = data.readers();
    this.removals = data.removals();
    this.profiler = profiler;
  }

  /** Lists namespaces, tables, views and columns. */
  @GET
  @Operation(operationId = "readCatalog", summary = "Lists namespaces, tables, views and columns")
  public CatalogResponse read(@Context ContainerRequestContext request) {
    return catalog.read(Callers.of(request));
  }

  /** Returns the details of a table or view. */
  @GET
  @Path("/{namespace}/{table}")
  @Operation(operationId = "readTable", summary = "Returns a table or view and records the visit")
  public TableResponse readTable(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table) {
    Caller caller = Callers.of(request);
    return caller.isReconciler()
        ? tables.readWithoutVisit(caller, namespace, table)
        : tables.read(caller, namespace, table);
  }

  /** Updates the description, owner and tags of a table or view. */
  @PATCH
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{namespace}/{table}")
  @Operation(
      operationId = "describeTable",
      summary = "Changes the description, owner and tags of a table or view and its columns",
      description =
          "Omitted fields are unchanged, and an empty string or list clears a field. "
              + "Requires the ALTER privilege. Returns the updated table.")
  public TableResponse describeTable(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @RequestBody(required = true) DescriptionRequest wanted) {
    return tables.describe(Callers.of(request), namespace, table, wanted);
  }

  /** Drops a table with its rows. */
  @DELETE
  @Path("/{namespace}/{table}")
  @Operation(
      operationId = "dropTable",
      summary = "Drops a table with its rows",
      description = IN_USE_DESCRIPTION)
  public void dropTable(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @QueryParam("force") @DefaultValue("false") boolean force) {
    removals.drop(Callers.of(request), namespace, table, null, force);
  }

  /** Drops a column with its values. */
  @DELETE
  @Path("/{namespace}/{table}/columns/{column}")
  @Operation(
      operationId = "dropColumn",
      summary = "Drops a column with its values",
      description = IN_USE_DESCRIPTION)
  public void dropColumn(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @PathParam("column") String column,
      @QueryParam("force") @DefaultValue("false") boolean force) {
    removals.drop(Callers.of(request), namespace, table, column, force);
  }

  /** Returns the distribution of a column's values. */
  @GET
  @Path("/{namespace}/{table}/columns/{column}/profile")
  @Operation(
      operationId = "profileColumn",
      summary = "Computes the distribution of a column's values with the caller's permissions")
  public ColumnProfileResponse profileColumn(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @PathParam("column") String column) {
    return profiler.profile(Callers.of(request), namespace, table, column);
  }

  /** Lists the snapshots of a table, newest first. */
  @GET
  @Path("/{namespace}/{table}/snapshots")
  @Operation(
      operationId = "listSnapshots",
      summary = "Lists the snapshots of a table, newest first")
  public List<SnapshotEntry> listSnapshots(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @QueryParam("limit") @DefaultValue("100") int limit) {
    return tables.listSnapshots(Callers.of(request), namespace, table, limit);
  }

  /** Lists the data files of a snapshot. */
  @GET
  @Path("/{namespace}/{table}/files")
  @Operation(operationId = "listFiles", summary = "Lists the data files of a snapshot")
  public List<FileEntry> listFiles(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @QueryParam("limit") @DefaultValue("100") int limit,
      @QueryParam("snapshot") @Nullable String snapshot) {
    return tables.listFiles(Callers.of(request), namespace, table, limit, snapshot);
  }

  /** Returns the first rows of a table or view. */
  @GET
  @Path("/{namespace}/{table}/sample")
  @Operation(operationId = "readSample", summary = "Returns the first rows of a table or view")
  @APIResponse(
      responseCode = "200",
      description = "The sample rows",
      content = @Content(schema = @Schema(implementation = RowsResponse.class)))
  public Response readSample(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @QueryParam("limit") @DefaultValue("100") int limit) {
    return RowsResponses.of(
        Disconnects.cancelling(
            routing, () -> tables.sample(Callers.of(request), namespace, table, limit)));
  }

  /** Returns the upstream and downstream lineage of a table. */
  @GET
  @Path("/{namespace}/{table}/lineage")
  @Operation(
      operationId = "readLineage",
      summary = "Returns the upstream and downstream lineage of a table")
  public LineageResponse readLineage(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table,
      @QueryParam("depth") @DefaultValue("3") int depth) {
    return lineage.read(Callers.of(request), namespace, table, depth);
  }

  /** Returns the users, objects and queries that read a table. */
  @GET
  @Path("/{namespace}/{table}/readers")
  @Operation(
      operationId = "readReaders",
      summary = "Returns the users, objects and queries that have read a table in the last 30 days")
  public TableReadersResponse readReaders(
      @Context ContainerRequestContext request,
      @PathParam("namespace") String namespace,
      @PathParam("table") String table) {
    return readers.read(Callers.of(request), namespace, table);
  }
}
