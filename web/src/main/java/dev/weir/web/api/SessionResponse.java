package dev.weir.web.api;

import java.util.List;

/**
 * The signed-in user.
 *
 * @param principal user name, unique within the tenant
 * @param roles role names, sorted
 * @param admin whether the user has all privileges
 * @param version the server's Weir version
 */
public record SessionResponse(
    String tenant,
    String principal,
    String displayName,
    List<String> roles,
    boolean admin,
    String version) {}
