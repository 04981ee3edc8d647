package dev.weir.contracts.caller;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The principal of a request or job, with its roles at the time that it was loaded from meta. A
 * caller is never stored: stored objects refer to its {@code id}. {@link CallerMessages} sends it
 * to another process.
 *
 * @param tenant name of the tenant
 * @param id see {@link Ids}; never empty
 * @param principal the user's name
 * @param displayName the name shown in the UI
 * @param roles role names, sorted
 * @param roleRevisions revisions by role ID; a revision changes when the role loses a permission
 * @param admin whether the caller has every privilege, regardless of roles
 * @param attributes see {@link UserAttributes}. Guests of one role differ only in them
 * @param tokenId the token that authenticated the request; empty if there is none
 * @param kind the kind of program that sent the request
 * @param limits restrict the principal's permissions
 * @param scope the state of the client's session
 */
public record Caller(
    String tenant,
    String id,
    String principal,
    String displayName,
    List<String> roles,
    Map<String, Long> roleRevisions,
    boolean admin,
    Map<String, List<String>> attributes,
    String tokenId,
    Kind kind,
    Limits limits,
    SessionScope scope) {
  /** The prefix of a guest principal, which has the permissions of one role: {@code role/sales}. */
  public static final String ROLE_PREFIX = "role/";

  /** The kinds of principal. Only the authentication of an HTTP request sets a special kind. */
  public enum Kind {
    REGULAR,
    /** The operator or the standalone reconciler. Its reads are neither visits nor audited. */
    RECONCILER,
    /** A component that commits to the catalog. It orders, checks and audits its own writes. */
    COMPONENT
  }

  /**
   * The restrictions of a caller beyond those of its roles.
   *
   * @param users IDs of other users; the caller may do only what all of these users may do too
   * @param viewer the ID of the administrator who views Weir as this principal, in which case the
   *     caller may only read; null otherwise
   * @param unattended whether the caller runs a refresh, a scheduled notebook, a report or a guest
   *     link. The authors of a view or model then limit what is read through it
   * @param historyDenied whether the caller is a guest whose token does not allow time travel
   */
  public record Limits(
      List<String> users, @Nullable String viewer, boolean unattended, boolean historyDenied) {
    static final Limits NONE = new Limits(List.of(), null, false, false);
  }

  /** Rejects an empty ID, which would equal the owner of an object that has none. */
  public Caller {
    if (id.isEmpty()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the request does not identify its caller",
          "Run the same Weir release on all components of the warehouse.");
    }
  }

  /** Converts a principal returned by the meta service. */
  public static Caller of(Principal principal) {
    return new Caller(
        principal.getTenant(),
        principal.getId(),
        principal.getName(),
        principal.getDisplayName(),
        List.copyOf(principal.getRolesList()),
        principal.getRoleRevisionsMap(),
        principal.getAdmin(),
        UserAttributes.of(principal),
        principal.getTokenId(),
        Kind.REGULAR,
        Limits.NONE,
        SessionScope.NONE);
  }

  /** Returns the built-in administrator, as whom Weir runs its own statements. */
  public static Caller service(String tenant) {
    return of(principal(tenant, Ids.BUILT_IN_ADMIN).setDisplayName("Weir").setAdmin(true).build());
  }

  /** Returns the user with this ID without any role, for the history and the audit log. */
  public static Caller withoutRoles(String tenant, String id) {
    return of(principal(tenant, id).build());
  }

  private static Principal.Builder principal(String tenant, String id) {
    String name = Ids.name(id);
    return Principal.newBuilder().setTenant(tenant).setId(id).setName(name).setDisplayName(name);
  }

  /** Returns a copy with these attributes. Meta applies them only to the principal of a role. */
  public Caller withAttributes(Map<String, List<String>> values) {
    return copy(values, kind, limits, scope);
  }

  /** Returns a copy of the given kind. Only authentication may call this. */
  public Caller withKind(Kind proven) {
    return copy(attributes, proven, limits, scope);
  }

  public boolean isReconciler() {
    return kind == Kind.RECONCILER;
  }

  public boolean isComponent() {
    return kind == Kind.COMPONENT;
  }

  /** Returns a copy in the given session, or in none if {@code sessionId} is null. */
  public Caller withSession(@Nullable String sessionId) {
    return with(new SessionScope(sessionId, scope.transaction(), scope.transactionStart()));
  }

  /** Returns a copy in the given transaction, or in none if {@code transactionId} is null. */
  public Caller withTransaction(@Nullable String transactionId) {
    return with(new SessionScope(scope.session(), transactionId, scope.transactionStart()));
  }

  /** Returns a copy whose statements have this value of {@code now()}, unless it is null. */
  public Caller withTransactionStart(@Nullable Instant start) {
    return with(new SessionScope(scope.session(), scope.transaction(), start));
  }

  /** Returns a read-only copy for the administrator with this ID. */
  public Caller viewedBy(String adminId) {
    return new Caller(
        tenant,
        id,
        principal,
        displayName,
        roles,
        roleRevisions,
        admin,
        attributes,
        /* tokenId= */ "",
        Kind.REGULAR,
        new Limits(limitedBy(), adminId, false, false),
        SessionScope.NONE);
  }

  /** Returns {@link Limits#users}. */
  public List<String> limitedBy() {
    return limits.users();
  }

  /** Returns {@link Limits#viewer}. */
  public @Nullable String viewer() {
    return limits.viewer();
  }

  /** Returns {@link Limits#unattended}. */
  public boolean unattended() {
    return limits.unattended();
  }

  /**
   * Returns the user under whom the audit log, the history and the usage record this caller's
   * requests: the viewer if there is one, and otherwise this caller. Not for authorization.
   */
  public Caller actor() {
    String viewer = viewer();
    return viewer == null ? this : withoutRoles(tenant, viewer);
  }

  /**
   * Checks that the caller is not an administrator's read-only view.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireNoViewer() {
    if (viewer() != null) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Nothing can be changed while you view Weir as " + principal + ".",
          "Exit the view first.");
    }
  }

  /** Returns whether the caller's writes are staged until COMMIT. */
  public boolean inTransaction() {
    return scope.transaction() != null;
  }

  /** Returns an author's name for a message to this caller. A guest must learn no user's name. */
  public String describeAuthor(String authorId) {
    return hasGuestName() ? "[name hidden]" : Ids.name(authorId);
  }

  /**
   * Returns whether this is a guest principal, which represents a role rather than a user. An
   * administrator's view as a role is not a guest: it shows what a member would see.
   */
  public boolean hasGuestName() {
    return !admin
        && viewer() == null
        && roles.size() == 1
        && principal.equals(ROLE_PREFIX + roles.getFirst());
  }

  /** Returns whether the caller is a member of the role with this ID. */
  public boolean hasRole(String roleId) {
    return roleRevisions.containsKey(roleId);
  }

  /** Returns whether the caller is an administrator or the user with this ID. */
  public boolean isAdminOr(String userId) {
    return admin || id.equals(userId);
  }

  /**
   * Returns a caller that has only the permissions common to this caller and {@code other}. The
   * result has this caller's identity. The exception is an administrator limited by a
   * non-administrator, for whom the result is {@code other}.
   */
  public Caller limitedBy(Caller other) {
    Caller common =
        other.admin
            ? this
            : admin
                ? other
                : withLimits(
                    Stream.concat(other.limitedBy().stream(), Stream.of(other.id))
                        .filter(limit -> !limit.equals(id))
                        .toList());
    // An administrator can have limits too.
    common = common.withLimits(limitedBy()).withLimits(other.admin ? other.limitedBy() : List.of());
    return unattended() || other.unattended() ? common.asUnattended() : common;
  }

  /**
   * Returns a copy that reads only what the users with these IDs may read too. An administrator
   * remains one, so a command needs {@link #limitedBy(Caller)} instead.
   */
  public Caller withLimits(List<String> userIds) {
    List<String> all = Stream.concat(limitedBy().stream(), userIds.stream()).distinct().toList();
    return with(new Limits(all, viewer(), unattended(), limits.historyDenied()));
  }

  /** Returns a copy for work that runs without its user. */
  public Caller asUnattended() {
    return with(new Limits(limitedBy(), viewer(), true, limits.historyDenied()));
  }

  /** Returns a copy that may not select a snapshot or a time. */
  public Caller withoutHistory() {
    return with(new Limits(limitedBy(), viewer(), unattended(), true));
  }

  /** Throws PERMISSION_DENIED unless the caller may select a snapshot or a time. */
  public void requireHistory() {
    if (limits.historyDenied()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "This guest token shows only current data.",
          "Ask the dashboard's owner for a token with allowHistory.");
    }
  }

  private Caller with(Limits changed) {
    return copy(attributes, kind, changed, scope);
  }

  private Caller with(SessionScope changed) {
    return copy(attributes, kind, limits, changed);
  }

  private Caller copy(
      Map<String, List<String>> attributes, Kind kind, Limits limits, SessionScope scope) {
    return new Caller(
        tenant,
        id,
        principal,
        displayName,
        roles,
        roleRevisions,
        admin,
        attributes,
        tokenId,
        kind,
        limits,
        scope);
  }
}
