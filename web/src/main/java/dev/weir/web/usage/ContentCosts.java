package dev.weir.web.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.api.report.ReportResponse;

/**
 * Adds {@code cost} to the status of dashboards and reports. The cost covers all users, so only
 * administrators, the owner and editors receive it. It changes only with the usage and the price,
 * so that reconciling an unused object writes no status. Thread-safe.
 */
public final class ContentCosts {
  private final UsageService usage;

  public ContentCosts(UsageService usage) {
    this.usage = usage;
  }

  /** Modifies and returns the response. */
  public DashboardResponse addTo(Caller caller, DashboardResponse response) {
    if (isPermitted(
        caller, ContentKind.DASHBOARD, response.slug(), response.owner(), response.editable())) {
      addTo(caller, Origin.Kind.DASHBOARD, Slug.parse(response.slug()), response.resource());
    }
    return response;
  }

  /** Modifies and returns the response. */
  public ReportResponse addTo(Caller caller, ReportResponse response) {
    if (isPermitted(
        caller, ContentKind.REPORT, response.slug(), response.owner(), response.editable())) {
      addTo(caller, Origin.Kind.REPORT, Slug.parse(response.slug()), response.resource());
    }
    return response;
  }

  /** Modifies a resource whose cost the caller is known to be allowed to see. */
  public void addTo(Caller caller, Origin.Kind kind, Slug slug, JsonNode resource) {
    resource
        .withObject("/status")
        .set("cost", JsonMappers.STRICT.valueToTree(usage.cost(caller.tenant(), kind, slug)));
  }

  private boolean isPermitted(
      Caller caller, ContentKind kind, String slug, String owner, boolean editable) {
    return !caller.hasGuestName()
        && (caller.admin()
            || editable
            || (owner.equals(caller.principal()) && usage.isOwner(caller, kind, slug)));
  }
}
