package dev.weir.database;

import java.util.List;

/**
 * The right to see one dashboard in the frame of other sites until it ends.
 *
 * @param hash SHA-256 of the token, hexadecimal
 * @param tenant of the dashboard
 * @param slug of the dashboard
 * @param role the id of the role whose rows are shown
 * @param sites that may show it, {@code https://intranet.example}
 * @param madeBy the id of the user who created it
 * @param expiresEpochMillis when it ends
 */
public record GuestToken(
    String hash,
    String tenant,
    String slug,
    String role,
    List<String> sites,
    String madeBy,
    long expiresEpochMillis) {}
