package dev.weir.database.audit;

/**
 * An entry of the audit log.
 *
 * @param tenant the principal's tenant
 * @param epochMillis when the action happened
 * @param principal the acting principal; empty if the caller was not authenticated
 * @param action {@code sign-in}, {@code sign-out}, {@code view}, {@code apply}, {@code delete},
 *     {@code create} or {@code revoke} for a token, the lowercase kind of an audited statement,
 *     {@code request} or {@code query} for denials, or {@code gap} for lost entries
 * @param object the target, such as {@code Dashboard default/on-time}; empty for sessions;
 *     truncated to {@link #OBJECT_MAX} characters
 * @param outcome {@code OK} or the name of an error code
 */
public record AuditEntry(
    String tenant,
    long epochMillis,
    String principal,
    String action,
    String object,
    String outcome) {

  /** Maximum stored length of {@code object}. */
  public static final int OBJECT_MAX = 600;
}
