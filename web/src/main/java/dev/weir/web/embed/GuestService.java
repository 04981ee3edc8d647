package dev.weir.web.embed;

import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.session.GuestToken;
import dev.weir.database.session.GuestTokenRepository;
import dev.weir.web.api.sharing.GuestEntry;
import dev.weir.web.api.sharing.GuestList;
import dev.weir.web.api.sharing.GuestRequest;
import dev.weir.web.api.sharing.GuestResponse;
import dev.weir.web.session.Administrators;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies guest tokens. A token gives temporary access to one embedded dashboard with
 * the privileges of a role. Tokens are random and only their hashes are stored, so a copy of the
 * database grants no access. Thread-safe.
 */
public final class GuestService {
  /** Maximum number of unexpired tokens per dashboard. */
  public static final int TOKENS_MAX = 10_000;

  private static final String PREFIX = "guest_";
  private static final int SECRET_BYTES = 32;
  private static final int SITES_MAX = 20;
  private static final Duration LIFETIME = Duration.ofDays(1);
  private static final Duration LIFETIME_MAX = Duration.ofDays(365);

  /**
   * Matches a site origin that is safe to put in a Content-Security-Policy header. It excludes
   * characters that could terminate the directive.
   */
  private static final Pattern SITE =
      Pattern.compile(
          "https?://(\\*\\.)?[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?(:\\d{1,5})?");

  private static final Pattern ALLOWED_SUBPATHS =
      Pattern.compile("/charts/[^/]+/(data|csv|excel)|/pdf|/filters/[^/]+/options");
  private static final SecureRandom RANDOM = new SecureRandom();

  private final GuestTokenRepository tokens;
  private final DashboardLoader dashboards;
  private final UserDirectory users;
  private final AuditLog audit;
  private final String publicUrl;
  private final InstantSource clock;

  /**
   * Creates the service.
   *
   * @param publicUrl base URL of the web UI, without a trailing slash
   */
  public GuestService(
      GuestTokenRepository tokens,
      DashboardLoader dashboards,
      UserDirectory users,
      AuditLog audit,
      String publicUrl,
      InstantSource clock) {
    this.tokens = tokens;
    this.dashboards = dashboards;
    this.users = users;
    this.audit = audit;
    this.publicUrl = publicUrl;
    this.clock = clock;
  }

  /** Returns whether a bearer token is a guest token. */
  public static boolean isGuestToken(String token) {
    return token.startsWith(PREFIX);
  }

  /**
   * Creates a guest token for embedding a dashboard.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; PERMISSION_DENIED if the caller does not own the
   *     dashboard or have the role; BAD_REQUEST for an invalid site or lifetime
   */
  public GuestResponse add(Caller caller, String slug, @Nullable GuestRequest request) {
    ContentSummary dashboard = requireOwned(caller, slug);
    if (request == null || request.role() == null || request.sites() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request must contain both 'role' and 'sites'.",
          "Send {\"role\": \"sales\", \"sites\": [\"https://intranet.example\"]}.");
    }
    checkSites(request.sites());
    String roleId = checkRole(caller, dashboard, request.role());
    Map<String, List<String>> attributes = GuestAttributes.check(caller, request.attributes());
    long now = clock.millis();
    long expires = now + lifetimeSeconds(request.lifetimeSeconds()) * 1000;
    byte[] secret = new byte[SECRET_BYTES];
    RANDOM.nextBytes(secret);
    String token = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    boolean inserted =
        tokens.insert(
            new GuestToken(
                Sha256.hex(token),
                caller.tenant(),
                slug,
                roleId,
                request.sites(),
                caller.id(),
                expires,
                Boolean.TRUE.equals(request.allowHistory()),
                attributes),
            now,
            TOKENS_MAX);
    if (!inserted) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The dashboard has reached the limit of " + TOKENS_MAX + " guest tokens.",
          "Use shorter token lifetimes, or revoke existing tokens.");
    }
    audit.record(
        caller,
        "create",
        "Guest of role "
            + request.role()
            + " on "
            + slug
            + (attributes.isEmpty() ? "" : " with attributes " + attributes),
        AuditLog.OK);
    return new GuestResponse(publicUrl + "/embed/" + slug + "/" + token, expires);
  }

  /**
   * Lists the unexpired tokens of a dashboard.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<GuestEntry> list(Caller caller, String slug) {
    ContentSummary unused = requireOwned(caller, slug);
    return entries(tokens.list(caller.tenant(), slug, clock.millis()));
  }

  /**
   * Lists the unexpired tokens of all dashboards.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public GuestList listAll(Caller caller) {
    Administrators.require(caller, "list the guest tokens of all dashboards");
    List<GuestToken> found = tokens.listAll(caller.tenant(), clock.millis(), TOKENS_MAX + 1);
    return new GuestList(
        entries(found.stream().limit(TOKENS_MAX).toList()), found.size() > TOKENS_MAX);
  }

  private List<GuestEntry> entries(List<GuestToken> found) {
    Map<List<String>, Boolean> active = new HashMap<>();
    Map<String, Optional<Caller>> creators = new HashMap<>();
    return found.stream()
        .map(
            token ->
                new GuestEntry(
                    token.hash(),
                    token.slug(),
                    Ids.name(token.role()),
                    token.sites(),
                    Ids.name(token.createdBy()),
                    token.expiresEpochMillis(),
                    active.computeIfAbsent(
                            List.of(token.slug(), token.role(), token.createdBy()),
                            key -> findGuest(token, Map.of()).isPresent())
                        && creators
                            .computeIfAbsent(
                                token.createdBy(), id -> users.find(token.tenant(), id))
                            .filter(
                                creator -> GuestAttributes.mayAssign(creator, token.attributes()))
                            .isPresent(),
                    token.allowHistory(),
                    token.attributes()))
        .toList();
  }

  /**
   * Revokes one token of a dashboard.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void remove(Caller caller, String slug, String id) {
    ContentSummary unused = requireOwned(caller, slug);
    if (!id.matches("[0-9a-f]{64}") || !tokens.delete(caller.tenant(), slug, id)) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "The dashboard has no guest token with this id.",
          "List the tokens with GET /api/v1/dashboards/" + slug + "/guests.");
    }
    audit.record(caller, "revoke", "Guest on " + slug, AuditLog.OK);
  }

  /**
   * Revokes all tokens of a dashboard.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void removeAll(Caller caller, String slug) {
    ContentSummary unused = requireOwned(caller, slug);
    tokens.deleteAll(caller.tenant(), slug);
    audit.record(caller, "delete", "Guests on " + slug, AuditLog.OK);
  }

  /**
   * Authenticates a request that carries a guest token. A guest may only read the token's
   * dashboard.
   *
   * @param method the HTTP method
   * @param path the request path
   * @throws WeirException UNAUTHENTICATED if the token is no longer valid, PERMISSION_DENIED for a
   *     request outside the token's scope
   */
  public Caller authenticate(String token, String method, String path) {
    GuestToken guest =
        tokens
            .find(Sha256.hex(token), clock.millis())
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.UNAUTHENTICATED,
                        "The link to this embedded dashboard has expired or was revoked.",
                        "Reload the page, or contact the owner of the site that embeds"
                            + " the dashboard."));
    String dashboardPath = "/api/v1/dashboards/" + guest.slug();
    boolean allowed =
        path.equals(dashboardPath)
            ? method.equals("GET")
            : path.startsWith(dashboardPath)
                && ALLOWED_SUBPATHS.matcher(path.substring(dashboardPath.length())).matches();
    if (!allowed) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "A guest token only grants access to its own dashboard.",
          null);
    }
    return findGuest(guest, guest.attributes())
        .map(caller -> guest.allowHistory() ? caller : caller.withoutHistory())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAUTHENTICATED,
                    "The user who embedded this dashboard no longer has permission to show it.",
                    "Ask the owner of the site that embeds the dashboard for a new link."));
  }

  /**
   * Returns the identity under which a guest token's requests run. Returns empty if the token's
   * creator is no longer allowed to embed the dashboard with that role and these attributes. The
   * creator limits the guest, because a role can show each member different rows.
   */
  private Optional<Caller> findGuest(GuestToken token, Map<String, List<String>> attributes) {
    return users
        .find(token.tenant(), token.createdBy())
        .filter(creator -> GuestAttributes.mayAssign(creator, attributes))
        .filter(
            creator ->
                creator.admin()
                    || (creator.hasRole(token.role())
                        && dashboards.isOwnedBy(creator, token.slug())))
        .flatMap(
            creator ->
                users
                    .findGuest(token.tenant(), token.role())
                    .map(guest -> guest.withAttributes(attributes).limitedBy(creator)))
        .map(guest -> dashboards.limitToAuthors(guest, token.slug()));
  }

  /**
   * Lists the origins that may embed the token's dashboard; empty if the token has expired or was
   * revoked.
   */
  public List<String> listSites(String token) {
    return tokens.find(Sha256.hex(token), clock.millis()).map(GuestToken::sites).orElse(List.of());
  }

  private ContentSummary requireOwned(Caller caller, String slug) {
    ContentSummary dashboard = dashboards.load(caller, slug).stored().summary();
    if (!dashboard.isOwnedBy(caller)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Embedding of the dashboard can only be managed by its owner, " + dashboard.owner() + ".",
          "Ask the dashboard's owner or an administrator.");
    }
    return dashboard;
  }

  /** Checks that the caller may embed the dashboard with this role, and returns the role's ID. */
  private String checkRole(Caller caller, ContentSummary dashboard, String role) {
    String roleId = users.loadRoleIds(caller.tenant()).apply(role);
    Optional<Caller> guest =
        users
            .findGuest(caller.tenant(), roleId)
            .filter(found -> caller.admin() || caller.hasRole(roleId));
    if (guest.isEmpty()) {
      throw new WeirException(
          caller.admin() ? ErrorCode.RESOURCE_NOT_FOUND : ErrorCode.PERMISSION_DENIED,
          caller.admin()
              ? "There is no role '" + role + "'."
              : "You do not have the role '" + role + "'.",
          "Choose a role whose data may be shown on the embedding site.");
    }
    if (!dashboard.mayRead(guest.get())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The dashboard is not shared with the role '" + role + "'.",
          "Share the dashboard with the role first.");
    }
    return roleId;
  }

  private static void checkSites(List<String> sites) {
    if (sites.isEmpty() || sites.size() > SITES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'sites' has " + sites.size() + " entries.",
          "Specify 1 to " + SITES_MAX + " sites.");
    }
    for (String site : sites) {
      if (site == null || !SITE.matcher(site).matches()) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "'" + site + "' is not a valid site origin.",
            "Specify an origin without a path, such as https://intranet.example or "
                + "https://*.example.com.");
      }
    }
  }

  private static long lifetimeSeconds(@Nullable Long requested) {
    long seconds = requested == null ? LIFETIME.toSeconds() : requested;
    if (seconds < 1 || seconds > LIFETIME_MAX.toSeconds()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'lifetimeSeconds' is out of range: " + seconds + ".",
          "Specify 1 to " + LIFETIME_MAX.toSeconds() + " seconds (one year).");
    }
    return seconds;
  }
}
