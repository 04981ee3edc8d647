package dev.weir.database.session;

import java.util.List;
import java.util.Map;

/**
 * A token that allows other sites to embed one dashboard in an iframe until it expires.
 *
 * @param hash SHA-256 of the token, in hexadecimal
 * @param tenant the dashboard's tenant
 * @param slug the dashboard's slug
 * @param role ID of the role whose permissions apply
 * @param sites the origins that may embed the dashboard, such as {@code https://intranet.example}
 * @param createdBy ID of the user who created the token
 * @param expiresEpochMillis expiry time
 * @param allowHistory whether the guest may read earlier snapshots, which include deleted rows
 * @param attributes the values that row filters read; they contain no control characters
 */
public record GuestToken(
    String hash,
    String tenant,
    String slug,
    String role,
    List<String> sites,
    String createdBy,
    long expiresEpochMillis,
    boolean allowHistory,
    Map<String, List<String>> attributes) {}
