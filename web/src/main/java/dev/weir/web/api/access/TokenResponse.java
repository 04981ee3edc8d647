package dev.weir.web.api.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of an API token, without its secret.
 *
 * @param id identifies the token for revocation and reveals nothing about the secret
 * @param user the user that the token authenticates
 * @param label user-defined label; may be empty
 * @param expiresEpochMillis expiration time; null if the token never expires
 * @param revokedIssuers the other users from whose revoked tokens this token descends, such as a
 *     removed inviter; they may know its secret
 */
public record TokenResponse(
    String id,
    String user,
    String label,
    long createdEpochMillis,
    @Nullable Long expiresEpochMillis,
    List<String> revokedIssuers) {}
