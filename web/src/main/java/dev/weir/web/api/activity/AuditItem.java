package dev.weir.web.api.activity;

/**
 * An audit log entry for a performed or attempted action.
 *
 * @param id position in the log
 * @param epochMillis time of the action
 * @param user the acting user; empty if unauthenticated
 * @param action {@code sign-in}, {@code sign-out}, {@code view}, {@code apply} or {@code delete};
 *     {@code create}, {@code update} or {@code revoke} for a user or token; {@code invite} or
 *     {@code accept} for an invitation; {@code view-as} or {@code exit-view-as}; the lowercase kind
 *     of an access control statement; or {@code request} or {@code query} for a denial
 * @param object target of the action; may be empty
 * @param outcome {@code OK} or an error code
 */
public record AuditItem(
    String id, long epochMillis, String user, String action, String object, String outcome) {}
