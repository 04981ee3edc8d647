package dev.weir.web.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.access.ViewAsRequest;
import dev.weir.web.api.access.ViewAsStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets an administrator's browser session view Weir as a user or role, read-only and for a limited
 * time. The view is a second cookie, encrypted with the session's secret, so every web server
 * applies it from the first request, and it is void in any other session. Thread-safe.
 */
public final class ViewAsService {
  private static final Duration LIFETIME = Duration.ofMinutes(30);

  private final UserDirectory users;
  private final AuditLog audit;
  private final InstantSource clock;

  /**
   * A session's view.
   *
   * @param caller the viewed principal; null if the view has ended
   */
  public record View(ViewAsStatus status, @Nullable Caller caller) {}

  private record Target(String id, long expiresEpochMillis) {
    boolean isRole() {
      return id.startsWith(Caller.ROLE_PREFIX);
    }

    String name() {
      return Ids.name(isRole() ? id.substring(Caller.ROLE_PREFIX.length()) : id);
    }

    String label() {
      return (isRole() ? "Role " : "User ") + name();
    }
  }

  public ViewAsService(UserDirectory users, AuditLog audit, InstantSource clock) {
    this.users = users;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Starts a view and returns its cookie.
   *
   * @param session the session cookie; null if a token authenticated the request
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST, RESOURCE_NOT_FOUND
   */
  public String start(Caller admin, @Nullable String session, @Nullable ViewAsRequest request) {
    Administrators.require(admin, "view Weir as another user");
    SessionSecret secret =
        Optional.ofNullable(session)
            .flatMap(SessionSecret::parse)
            .orElseThrow(
                () ->
                    invalid(
                        "Only a browser session can view Weir as another user.", "Sign in first."));
    Caller viewed = requireTarget(admin.tenant(), request);
    if (viewed.admin()) {
      throw invalid(
          "'" + viewed.principal() + "' is an administrator, and sees the same data as you.",
          "Choose another user, or a role.");
    }
    Target target = new Target(viewed.id(), clock.millis() + LIFETIME.toMillis());
    audit.record(admin, "view-as", target.label(), AuditLog.OK);
    return secret.seal(target.expiresEpochMillis() + " " + target.id());
  }

  private Caller requireTarget(String tenant, @Nullable ViewAsRequest request) {
    if (request != null && request.user() != null && request.role() == null) {
      return users
          .findByName(tenant, request.user())
          .orElseThrow(() -> notFound("enabled user", request.user()));
    }
    if (request != null && request.role() != null && request.user() == null) {
      return users
          .findGuest(tenant, users.loadRoleIds(tenant).apply(request.role()))
          .orElseThrow(() -> notFound("role", request.role()));
    }
    throw invalid("The request must have either 'user' or 'role'.", "Send {\"user\": \"ada\"}.");
  }

  /** Audits the end of the view, if there is one. The caller clears the cookie. */
  public void exit(Caller admin, @Nullable String session, @Nullable String view) {
    open(session, view)
        .ifPresent(target -> audit.record(admin, "exit-view-as", target.label(), AuditLog.OK));
  }

  /** Returns the view of a session, with the viewed principal's current permissions. */
  public Optional<View> find(Caller admin, @Nullable String session, @Nullable String view) {
    return open(session, view)
        .map(
            target -> {
              Caller viewed =
                  admin.admin() && clock.millis() < target.expiresEpochMillis()
                      ? users
                          .find(admin.tenant(), target.id())
                          .filter(found -> !found.admin())
                          .map(found -> found.viewedBy(admin.id()))
                          .orElse(null)
                      : null;
              return new View(
                  new ViewAsStatus(
                      target.name(), target.isRole(), target.expiresEpochMillis(), viewed == null),
                  viewed);
            });
  }

  /**
   * Returns the caller of a session's request: the viewed principal, or else the session's user.
   *
   * @throws WeirException PERMISSION_DENIED if the request could change something, or if the view
   *     has ended. Falling back to the administrator would show that user's data under the banner.
   */
  public Caller authorize(
      Caller user, String session, @Nullable String view, String method, String path) {
    View found = find(user, session, view).orElse(null);
    if (found == null) {
      return user;
    }
    Caller viewed = found.caller();
    if (viewed == null) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The view as " + found.status().name() + " has ended.",
          "Exit the view to continue as yourself.");
    }
    if (!ViewAsRequests.onlyReads(method, path)) {
      audit.recordOnce(viewed, "request", method + " " + path, ErrorCode.PERMISSION_DENIED.name());
      viewed.requireNoViewer();
    }
    return viewed;
  }

  private static Optional<Target> open(@Nullable String session, @Nullable String view) {
    if (session == null || view == null) {
      return Optional.empty();
    }
    return SessionSecret.parse(session)
        .flatMap(secret -> secret.tryOpen(view))
        .map(text -> text.split(" ", 2))
        .filter(parts -> parts.length == 2 && parts[0].matches("\\d{1,18}"))
        .map(parts -> new Target(parts[1], Long.parseLong(parts[0])));
  }

  private static WeirException notFound(String kind, String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "There is no " + kind + " '" + name + "'.",
        "List users and roles with GET /api/v1/directory.");
  }

  private static WeirException invalid(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
