package dev.weir.web.api;

/**
 * An audit log entry for a performed or attempted action.
 *
 * @param id position in the log
 * @param epochMillis time of the action
 * @param user the acting user; empty if unauthenticated
 * @param action {@code sign-in}, {@code sign-out}, {@code view}, {@code apply} or {@code delete};
 *     {@code create} or {@code revoke} for a token; the lowercase kind of an access control
 *     statement; or {@code request} or {@code query} for a denial
 * @param object target of the action; may be empty
 * @param outcome {@code OK} or an error code
 */
public record AuditItem(
    String id, long epochMillis, String user, String action, String object, String outcome) {}
