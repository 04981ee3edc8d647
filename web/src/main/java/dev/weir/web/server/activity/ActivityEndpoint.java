package dev.weir.web.server.activity;

import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.database.activity.HistoryFilter;
import dev.weir.database.activity.HistoryPage;
import dev.weir.web.api.activity.ActivityResponse;
import dev.weir.web.history.ActivityService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.QueryValues;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint that searches the query history. */
@Path("/api/v1/activity")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Activity")
public class ActivityEndpoint {
  private final ActivityService activity;

  /** The parameters that select statements. */
  public record ActivityParameters(
      @Parameter(description = "The earliest submission time, such as 2026-01-31T12:00:00Z")
          @QueryParam("from")
          @Nullable String from,
      @Parameter(description = "The latest submission time, exclusive") @QueryParam("to")
          @Nullable String to,
      @Parameter(description = "The shortest duration") @QueryParam("minMillis") @DefaultValue("0")
          long minMillis,
      @Parameter(description = "States, separated by commas") @QueryParam("state")
          @Nullable String state,
      @Parameter(description = "A user name") @QueryParam("user") @Nullable String user,
      @Parameter(description = "The name of a ComputeCluster") @QueryParam("cluster")
          @Nullable String cluster,
      @Parameter(description = "The kind of origin, such as DASHBOARD or CONSOLE")
          @QueryParam("origin")
          @Nullable String origin,
      @Parameter(description = "The origin's dashboard, notebook or report, as namespace/name")
          @QueryParam("name")
          @Nullable String name,
      @Parameter(description = "A substring of the statement, its origin or its ID")
          @QueryParam("q")
          @Nullable String q) {
    HistoryFilter toFilter() {
      return new HistoryFilter(
          QueryValues.text("user", user),
          QueryValues.epochMillis("from", from, 0),
          QueryValues.epochMillis("to", to, Long.MAX_VALUE),
          TimeUnit.MILLISECONDS.toMicros(minMillis),
          Arrays.stream(Objects.requireNonNullElse(state, "").split(",", -1))
              .map(each -> QueryValues.constant("state", each, QueryState.class))
              .filter(Objects::nonNull)
              .collect(Collectors.toSet()),
          QueryValues.constant("origin", origin, Origin.Kind.class),
          QueryValues.text("name", name),
          QueryValues.text("cluster", cluster),
          QueryValues.text("q", q));
    }
  }

  public ActivityEndpoint(ActivityService activity) {
    this.activity = activity;
  }

  /** Returns a page of the matching statements, with the totals of all of them. */
  @GET
  @Operation(
      operationId = "searchActivity",
      summary = "Searches your running and finished queries; administrators see all users' queries")
  public ActivityResponse search(
      @Context ContainerRequestContext request,
      @BeanParam ActivityParameters parameters,
      @Parameter(description = "submitted, duration or cpu; always descending") @QueryParam("sort")
          @Nullable String sort,
      @Parameter(description = "Number of queries to skip") @QueryParam("offset") @DefaultValue("0")
          int offset,
      @Parameter(description = "Maximum number of queries, up to 200")
          @QueryParam("limit")
          @DefaultValue("100")
          int limit) {
    return activity.search(
        Callers.of(request),
        parameters.toFilter(),
        Objects.requireNonNullElse(
            QueryValues.constant("sort", sort, HistoryPage.Order.class),
            HistoryPage.Order.SUBMITTED),
        offset,
        limit);
  }
}
