package dev.weir.web.api.sharing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for a guest token to embed a dashboard in other sites.
 *
 * @param role the role whose privileges apply to the guest
 * @param sites origins that may embed the dashboard, such as {@code https://intranet.example}
 * @param lifetimeSeconds token lifetime; null for one day
 * @param allowHistory whether the guest may read earlier snapshots, which include deleted rows;
 *     null for false
 */
public record GuestRequest(
    String role,
    List<String> sites,
    @Nullable Long lifetimeSeconds,
    @Nullable Boolean allowHistory) {
  /** Creates a request for current data only. */
  public GuestRequest(String role, List<String> sites, @Nullable Long lifetimeSeconds) {
    this(role, sites, lifetimeSeconds, null);
  }
}
