package dev.weir.web.server.activity;

import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.caller.Caller;
import dev.weir.web.api.activity.BudgetRequest;
import dev.weir.web.server.http.Callers;
import dev.weir.web.usage.BudgetService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the monthly budgets of roles. */
@Path("/api/v1/budgets")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Activity")
public class BudgetEndpoint {
  private final BudgetService budgets;

  public BudgetEndpoint(BudgetService budgets) {
    this.budgets = budgets;
  }

  @GET
  @Operation(
      operationId = "listBudgets",
      summary = "Lists the budgets of your roles and their use; administrators see all")
  public List<BudgetUse> list(@Context ContainerRequestContext request) {
    return budgets.list(Callers.of(request));
  }

  @GET
  @Path("/{role}")
  @Operation(operationId = "readBudget", summary = "Returns a role's budget and its use")
  public BudgetUse read(@Context ContainerRequestContext request, @PathParam("role") String role) {
    return budgets.read(Callers.of(request), role);
  }

  @PUT
  @Path("/{role}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "putBudget", summary = "Sets a role's budget; administrators only")
  public BudgetUse put(
      @Context ContainerRequestContext request,
      @PathParam("role") String role,
      @RequestBody(required = true) BudgetRequest budget) {
    Caller caller = Callers.of(request);
    return budgets.put(caller, role, budget, caller.isReconciler());
  }

  @DELETE
  @Path("/{role}")
  @Operation(operationId = "deleteBudget", summary = "Removes a role's budget; administrators only")
  public void delete(@Context ContainerRequestContext request, @PathParam("role") String role) {
    Caller caller = Callers.of(request);
    budgets.delete(caller, role, caller.isReconciler());
  }
}
