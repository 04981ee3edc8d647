package dev.weir.web.api.sharing;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for a guest token to embed a dashboard in other sites.
 *
 * @param role the role whose privileges apply to the guest
 * @param sites origins that may embed the dashboard, such as {@code https://intranet.example}
 * @param lifetimeSeconds token lifetime; null for one day
 * @param allowHistory whether the guest may read earlier snapshots, which include deleted rows;
 *     null for false
 * @param attributes the values that row filters read, each a string or a list of strings
 */
public record GuestRequest(
    String role,
    List<String> sites,
    @Nullable Long lifetimeSeconds,
    @Nullable Boolean allowHistory,
    @Nullable Map<String, Object> attributes) {
  /** Creates a request for current data only. */
  public GuestRequest(String role, List<String> sites, @Nullable Long lifetimeSeconds) {
    this(role, sites, lifetimeSeconds, null, null);
  }
}
