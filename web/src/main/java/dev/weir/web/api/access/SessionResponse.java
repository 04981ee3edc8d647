package dev.weir.web.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The signed-in user.
 *
 * @param principal user name, unique within the tenant
 * @param roles role names, sorted
 * @param admin whether the user has all privileges
 * @param attributesDigest changes with the user's attributes; absent if there are none
 * @param version the server's Weir version
 * @param viewAs null unless an administrator views Weir as a user or role, which the other fields
 *     then describe
 */
public record SessionResponse(
    String tenant,
    String principal,
    String displayName,
    List<String> roles,
    boolean admin,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable String attributesDigest,
    String version,
    @Nullable ViewAsStatus viewAs) {}
