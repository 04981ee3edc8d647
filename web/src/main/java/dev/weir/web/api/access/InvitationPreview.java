package dev.weir.web.api.access;

/**
 * An invitation that can be accepted.
 *
 * @param invitedBy the display name of the administrator who created it
 */
public record InvitationPreview(
    String user, String displayName, String invitedBy, long expiresEpochMillis) {}
