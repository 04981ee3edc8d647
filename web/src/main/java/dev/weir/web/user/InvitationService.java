package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.RevokeTokenRequest;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.audit.AuditRepository;
import dev.weir.database.session.Invitation;
import dev.weir.database.session.InvitationRepository;
import dev.weir.web.api.access.InvitationPreview;
import dev.weir.web.api.access.InvitationRequest;
import dev.weir.web.api.access.InvitationSecret;
import dev.weir.web.api.access.NewInvitationResponse;
import dev.weir.web.api.access.NewTokenResponse;
import dev.weir.web.session.Administrators;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Issues and redeems invitation links. Accepting a link creates the user's personal token, as if
 * the inviting administrator had issued it: that administrator's token limits it. A short-lived
 * token thus cannot gain longer access by inviting. The personal token survives the removal of the
 * administrator; an unused link does not. Thread-safe.
 */
public final class InvitationService {
  private static final String OPERATION = "manage invitations";
  private static final String PREFIX = "invite_";
  private static final String TOKEN_LABEL = "Personal sign-in token";
  private static final String NEW_LINK = "Ask an administrator for a new link.";
  private static final Duration LIFETIME = Duration.ofDays(7);
  private static final Duration LIFETIME_MAX = Duration.ofDays(30);
  private static final Duration TOKEN_LIFETIME = Duration.ofDays(365);

  private final MetaServiceCalls meta;
  private final AccessRecords records;
  private final InvitationRepository invitations;
  private final InvitationMail mail;
  private final AuditLog audit;
  private final String publicUrl;
  private final InstantSource clock;

  /**
   * Creates the service.
   *
   * @param publicUrl base URL of the web app, without a trailing slash
   */
  public InvitationService(
      MetaServiceCalls meta,
      InvitationRepository invitations,
      InvitationMail mail,
      AuditLog audit,
      String publicUrl,
      InstantSource clock) {
    this.meta = meta;
    this.records = new AccessRecords(meta);
    this.invitations = invitations;
    this.mail = mail;
    this.audit = audit;
    this.publicUrl = publicUrl;
    this.clock = clock;
  }

  /**
   * Creates an invitation for an existing user, mails it if possible, and revokes that user's
   * earlier one.
   *
   * @throws WeirException PERMISSION_DENIED, RESOURCE_NOT_FOUND, BAD_REQUEST
   */
  public NewInvitationResponse create(
      Caller caller, String name, @Nullable InvitationRequest request) {
    Administrators.require(caller, OPERATION);
    Principal user = requireInvitable(records.requireUser(caller.tenant(), name));
    long now = clock.millis();
    TokenInfo parent =
        findToken(caller.tenant(), caller.tokenId())
            .orElseThrow(
                () ->
                    UserFields.invalid(
                        "An invitation cannot be created with an access token of the identity provider.",
                        "Sign in to Weir, or use an API token."));
    long limit =
        parent.getExpiresEpochMillis() == 0 ? Long.MAX_VALUE : parent.getExpiresEpochMillis();
    long requested = now + lifetimeMillis(request);
    long expires = Math.min(requested, limit);
    String secret = LinkSecrets.random(PREFIX);
    invitations.replace(
        new Invitation(
            Sha256.hex(secret),
            caller.tenant(),
            user.getId(),
            caller.id(),
            caller.tokenId(),
            now,
            expires,
            Invitation.State.PENDING));
    audit.record(caller, "invite", "User " + name, AuditLog.OK);
    String url = publicUrl + "/invite#" + secret;
    InvitationMail.Outcome mailed =
        request != null && Boolean.FALSE.equals(request.mail())
            ? InvitationMail.Outcome.NOT_REQUESTED
            : mail.send(caller, user, url, expires);
    if (mailed.address() != null) {
      audit.record(
          caller, "send", "Invitation of " + name + " to " + mailed.address(), AuditLog.OK);
    }
    return new NewInvitationResponse(
        url,
        expires,
        limit == Long.MAX_VALUE ? List.of() : warnings(user, limit, expires < requested),
        mailed.address(),
        mailed.problem());
  }

  private List<String> warnings(Principal user, long limitMillis, boolean linkShortened) {
    String access =
        "The access of %s ends when your own token is revoked or expires, at %s. Invitations of the built-in user 'admin' do not have this limit.%s"
            .formatted(
                user.getName(),
                Instant.ofEpochSecond(limitMillis / 1000),
                mail.canReach(user) && !user.getName().equals(Ids.BUILT_IN_ADMIN)
                    ? " Neither do the sign-in links that the user can request by email."
                    : "");
    return linkShortened
        ? List.of(access, "The link expires at the same time, which is earlier than requested.")
        : List.of(access);
  }

  /**
   * Revokes the unused invitation of a user.
   *
   * @throws WeirException PERMISSION_DENIED, RESOURCE_NOT_FOUND
   */
  public void revoke(Caller caller, String name) {
    Administrators.require(caller, OPERATION);
    if (!invitations.revoke(caller.tenant(), records.requireUser(caller.tenant(), name).getId())) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "The user '" + name + "' has no unused invitation.",
          "If the invitation was accepted, revoke the user's tokens instead.");
    }
    audit.record(caller, "revoke", "Invitation of " + name, AuditLog.OK);
  }

  /**
   * Describes an invitation without using it.
   *
   * @throws WeirException UNAUTHENTICATED with the reason why it cannot be accepted
   */
  public InvitationPreview preview(@Nullable InvitationSecret request) {
    Usable usable = requireUsable(request);
    return new InvitationPreview(
        usable.user().getName(),
        usable.user().getDisplayName(),
        usable.inviter().getDisplayName(),
        usable.invitation().expiresEpochMillis());
  }

  /**
   * Uses an invitation and returns the user's personal token. Of concurrent calls, one succeeds.
   *
   * @throws WeirException UNAUTHENTICATED with the reason why it cannot be accepted
   */
  public NewTokenResponse accept(@Nullable InvitationSecret request) {
    Invitation invitation = requireUsable(request).invitation();
    String name = Ids.name(invitation.userId());
    // The token is created first, so that a failure of the meta service leaves the link usable.
    CreateTokenResponse token =
        meta.call(
            stub ->
                stub.createToken(
                    CreateTokenRequest.newBuilder()
                        .setTenant(invitation.tenant())
                        .setPrincipal(name)
                        .setLabel(TOKEN_LABEL)
                        .setLifetimeSeconds(TOKEN_LIFETIME.toSeconds())
                        .setParentTokenId(invitation.parentTokenId())
                        // The built-in user has its own token, so it cannot be locked out.
                        .setInvited(!name.equals(UserList.BUILT_IN_ADMIN))
                        .build()));
    if (!invitations.accept(invitation.secretHash())) {
      meta.call(
          stub ->
              stub.revokeToken(
                  RevokeTokenRequest.newBuilder()
                      .setTenant(invitation.tenant())
                      .setTokenId(token.getTokenId())
                      .build()));
      throw unusable(invitations.find(invitation.secretHash()).orElse(invitation));
    }
    audit.record(invitation.tenant(), name, "accept", "Invitation of " + name, AuditLog.OK);
    return new NewTokenResponse(
        token.getTokenId(),
        token.getToken(),
        name,
        TOKEN_LABEL,
        token.getCreatedEpochMillis(),
        token.getExpiresEpochMillis(),
        token.getExpiresEpochMillis() - token.getCreatedEpochMillis() < TOKEN_LIFETIME.toMillis()
            ? List.of(
                "The token expires earlier than the usual year, because it cannot outlive the token that created the invitation. Ask an administrator for a new link before it expires.")
            : List.of());
  }

  private record Usable(Invitation invitation, Principal user, Principal inviter) {}

  private Usable requireUsable(@Nullable InvitationSecret request) {
    String secret = request == null || request.secret() == null ? "" : request.secret();
    Invitation invitation = invitations.find(Sha256.hex(secret)).orElse(null);
    if (invitation == null) {
      audit.recordAnonymous("accept", ErrorCode.UNAUTHENTICATED.name());
      throw refused(
          "This invitation link is not valid.",
          "Check that you copied the whole link. " + NEW_LINK);
    }
    if (invitation.state() != Invitation.State.PENDING
        || invitation.expiresEpochMillis() <= clock.millis()) {
      throw unusable(invitation);
    }
    Principal user = findById(invitation.tenant(), invitation.userId());
    Principal inviter = findById(invitation.tenant(), invitation.createdBy());
    if (user == null
        || user.getDisabled()
        || inviter == null
        || !inviter.getAdmin()
        || findToken(invitation.tenant(), invitation.parentTokenId()).isEmpty()) {
      throw unusable(invitation);
    }
    return new Usable(invitation, user, inviter);
  }

  /** Audits the failed attempt and returns its error. */
  private WeirException unusable(Invitation invitation) {
    audit.record(
        AuditRepository.ANONYMOUS_TENANT,
        "",
        "accept",
        "Invitation of " + Ids.name(invitation.userId()),
        ErrorCode.UNAUTHENTICATED.name());
    if (invitation.state() == Invitation.State.ACCEPTED) {
      return refused(
          "This invitation has already been used.",
          "Sign in with the token that was shown when it was accepted. If you did not accept it"
              + " yourself, notify an administrator. "
              + NEW_LINK);
    }
    return invitation.state() == Invitation.State.PENDING
            && invitation.expiresEpochMillis() <= clock.millis()
        ? refused("This invitation has expired.", NEW_LINK)
        : refused("This invitation was revoked or replaced.", NEW_LINK);
  }

  private @Nullable Principal findById(String tenant, String id) {
    return records
        .findUser(tenant, Ids.name(id))
        .filter(user -> user.getId().equals(id))
        .orElse(null);
  }

  private Optional<TokenInfo> findToken(String tenant, String id) {
    return records.listValidTokens(tenant, clock.millis()).stream()
        .filter(token -> token.getTokenId().equals(id))
        .findFirst();
  }

  private static Principal requireInvitable(Principal user) {
    if (user.getDisabled()) {
      throw UserFields.invalid(
          "The user '" + user.getName() + "' is disabled.", "Enable the user first.");
    }
    if (user.getSingleSignOn()) {
      throw UserFields.invalid(
          "The user '" + user.getName() + "' signs in through the identity provider.",
          "Send the address of Weir instead of an invitation.");
    }
    return user;
  }

  private static long lifetimeMillis(@Nullable InvitationRequest request) {
    long seconds =
        request == null || request.lifetimeSeconds() == null
            ? LIFETIME.toSeconds()
            : request.lifetimeSeconds();
    if (seconds < 1 || seconds > LIFETIME_MAX.toSeconds()) {
      throw UserFields.invalid(
          "'lifetimeSeconds' is out of range: " + seconds + ".",
          "Specify 1 to " + LIFETIME_MAX.toSeconds() + " seconds (30 days).");
    }
    return seconds * 1000;
  }

  private static WeirException refused(String message, String hint) {
    return new WeirException(ErrorCode.UNAUTHENTICATED, message, hint);
  }
}
