package dev.weir.web.api.access;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request to create a user.
 *
 * @param displayName null for the user's name
 * @param roles existing roles that no resource manages
 * @param attributes the values that row filters read, each a string or a list of strings
 */
public record NewUserRequest(
    String name,
    @Nullable String displayName,
    @Nullable String email,
    @Nullable Boolean admin,
    @Nullable List<String> roles,
    @Nullable Map<String, Object> attributes) {}
