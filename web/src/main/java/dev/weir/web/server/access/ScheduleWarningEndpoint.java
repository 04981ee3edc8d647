package dev.weir.web.server.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.AdminServices;
import dev.weir.web.server.http.Callers;
import dev.weir.web.user.ScheduleWarnings;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the warnings about schedules that depend on a sign-in. */
@Path("/api/v1/schedule-warnings")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Reports")
public class ScheduleWarningEndpoint {
  private final ScheduleWarnings warnings;

  public ScheduleWarningEndpoint(AdminServices admin) {
    this.warnings = admin.scheduleWarnings();
  }

  /** Lists the warnings of a report, else of a notebook, else of the caller. */
  @GET
  @Operation(
      operationId = "listScheduleWarnings",
      summary =
          "Warns if your schedules, or that of a report or notebook, stop without a new sign-in")
  public List<String> list(
      @Context ContainerRequestContext request,
      @QueryParam("report") @DefaultValue("") String report,
      @QueryParam("notebook") @DefaultValue("") String notebook) {
    Caller caller = Callers.of(request);
    if (!report.isEmpty()) {
      return warnings.list(caller, ContentKind.REPORT, report);
    }
    return notebook.isEmpty()
        ? warnings.listOwn(caller)
        : warnings.list(caller, ContentKind.NOTEBOOK, notebook);
  }
}
