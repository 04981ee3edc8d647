package dev.weir.web.api.sharing;

import java.util.List;
import java.util.Map;

/**
 * A guest token of a dashboard, without its secret.
 *
 * @param id identifies the token for revocation
 * @param dashboard the slug of the dashboard that the token opens
 * @param role the role whose privileges apply to the guest
 * @param sites origins that may embed the dashboard
 * @param createdBy name of the user who created the token
 * @param active false if the token's creator is no longer allowed to embed the dashboard with this
 *     role
 * @param allowHistory whether the guest may read earlier snapshots, which include deleted rows
 * @param attributes the values that row filters read
 */
public record GuestEntry(
    String id,
    String dashboard,
    String role,
    List<String> sites,
    String createdBy,
    long expiresEpochMillis,
    boolean active,
    boolean allowHistory,
    Map<String, List<String>> attributes) {}
