package dev.weir.web.api;

import java.util.List;

/**
 * A guest token of a dashboard, without its secret.
 *
 * @param id identifies it for revocation
 * @param role whose rows it shows
 * @param sites that may embed the dashboard
 * @param createdBy the name of a user
 * @param active false if its creator may no longer share this role's view of the dashboard
 */
public record GuestEntry(
    String id,
    String role,
    List<String> sites,
    String createdBy,
    long expiresEpochMillis,
    boolean active) {}
