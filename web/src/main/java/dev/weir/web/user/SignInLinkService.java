package dev.weir.web.user;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.RevokeTokenRequest;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.audit.AuditRepository;
import dev.weir.database.session.SignInLink;
import dev.weir.database.session.SignInLinkRepository;
import dev.weir.database.session.SignInRateLimiter;
import dev.weir.web.api.access.SessionRequest;
import dev.weir.web.api.access.SignInLinkPreview;
import dev.weir.web.api.access.SignInLinkRequest;
import dev.weir.web.api.access.SignInLinkSecret;
import dev.weir.web.api.access.SignInLinkSettings;
import dev.weir.web.mail.Mailer;
import dev.weir.web.session.OpenedSession;
import dev.weir.web.session.SessionService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mails and redeems sign-in links, for users without single sign-on. A link is bound to the user's
 * ID and address, which only administrators can change. Thread-safe.
 */
public final class SignInLinkService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SignInLinkService.class);

  /** An anonymous request names no tenant, so links serve the same tenant as single sign-on. */
  private static final String TENANT = MetaConfig.Bootstrap.standard(null).tenant();

  private static final Duration LIFETIME = Duration.ofMinutes(15);
  private static final String NEW_LINK = "Request a new link on the sign-in page.";

  private final WebConfig config;
  private final Ports ports;
  private final AccessRecords records;
  private final SignInLinkRepository links;
  private final SignInRateLimiter limiter;
  private final AuditLog audit;
  private final InstantSource clock;
  private final ExecutorService deliveries = Executors.newVirtualThreadPerTaskExecutor();

  /** The dependencies of the service. */
  public record Ports(
      MetaServiceCalls meta,
      MetadataDatabase database,
      SessionService sessions,
      Mailer mailer,
      AuditLog audit) {}

  public SignInLinkService(WebConfig config, Ports ports, InstantSource clock) {
    this.config = config;
    this.ports = ports;
    this.records = new AccessRecords(ports.meta());
    this.links = new SignInLinkRepository(ports.database());
    this.limiter = new SignInRateLimiter(ports.database());
    this.audit = ports.audit();
    this.clock = clock;
  }

  public SignInLinkSettings settings() {
    return new SignInLinkSettings(config.mailConfigured(), (int) LIFETIME.toMinutes());
  }

  /**
   * Accepts a request for a link. The user is looked up in the background, so neither the outcome
   * nor the duration of this call depends on whether the address belongs to one.
   *
   * @param client the network address of the client
   * @throws WeirException BAD_REQUEST, RATE_LIMITED
   */
  public void request(@Nullable SignInLinkRequest request, String client) {
    if (!config.mailConfigured()) {
      throw UserFields.invalid(
          "Sign-in links need a mail server, and this warehouse has none.",
          "Ask an administrator for an invitation.");
    }
    String address = request == null || request.email() == null ? "" : request.email().strip();
    if (!UserDirectory.isEmail(address)) {
      throw UserFields.invalid(
          "This is not an email address.", "Enter an address such as name@example.com.");
    }
    if (!limiter.tryAcquire(hash(address), Sha256.hex(client), clock.millis())) {
      audit.recordAnonymous("request-link", ErrorCode.RATE_LIMITED.name());
      throw new WeirException(
          ErrorCode.RATE_LIMITED,
          "Too many sign-in links were requested.",
          "Use a link that you have received, or try again in "
              + SignInRateLimiter.WINDOW.toMinutes()
              + " minutes.");
    }
    deliveries.execute(() -> deliver(address));
  }

  private void deliver(String address) {
    String object = "Sign-in link to " + address;
    String outcome = ErrorCode.RESOURCE_NOT_FOUND.name();
    try {
      for (Principal user : records.listUsers(TENANT)) {
        Optional<String> recipient = findRecipient(user, hash(address));
        if (recipient.isPresent() && hasAccess(user)) {
          object = "Sign-in link of " + user.getName() + " to " + recipient.get();
          send(user, recipient.get());
          outcome = AuditLog.OK;
        }
      }
    } catch (WeirException e) {
      // The mail server's reply is not logged, because it may quote the link.
      LOG.warn("cannot mail a sign-in link: code={}", e.code());
      outcome = e.code().name();
    }
    audit.record(AuditRepository.ANONYMOUS_TENANT, "", "request-link", object, outcome);
  }

  /** A link must not restore access that was revoked, also by a release without sign-in links. */
  private boolean hasAccess(Principal user) {
    return links.isPermitted(user.getTenant(), user.getId())
        || records.listValidTokens(user.getTenant(), clock.millis()).stream()
            .anyMatch(token -> token.getPrincipal().equals(user.getName()));
  }

  private void send(Principal user, String address) {
    String secret = LinkSecrets.random("signin_");
    links.insert(
        new SignInLink(
            Sha256.hex(secret),
            TENANT,
            user.getId(),
            hash(address),
            clock.millis() + LIFETIME.toMillis(),
            SignInLink.State.PENDING));
    ports
        .mailer()
        .send(
            address,
            "Sign in to Weir",
            """
        Open this link to sign in to Weir as %s:

        %s/sign-in#%s

        The link works once, for %s minutes. Do not forward it.
        If you did not request it, ignore this message.
        """
                .formatted(user.getName(), config.publicUrl(), secret, LIFETIME.toMinutes()));
  }

  /**
   * Names the user of a link without using it.
   *
   * @throws WeirException UNAUTHENTICATED with the reason why it cannot be used
   */
  public SignInLinkPreview preview(@Nullable SignInLinkSecret request) {
    Principal user = requireUser(load(request));
    return new SignInLinkPreview(user.getName(), user.getDisplayName());
  }

  /**
   * Uses a link and opens a session. Of concurrent calls, one succeeds.
   *
   * @throws WeirException UNAUTHENTICATED with the reason why it cannot be used
   */
  public OpenedSession accept(@Nullable SignInLinkSecret request) {
    SignInLink link = load(request);
    Principal user = requireUser(link);
    // The token is created first, so that a failure of the meta service leaves the link usable, and
    // a concurrent revocation of the user's access revokes either the link or the token.
    CreateTokenResponse token =
        ports
            .meta()
            .call(
                stub ->
                    stub.createToken(
                        CreateTokenRequest.newBuilder()
                            .setTenant(link.tenant())
                            .setPrincipal(user.getName())
                            .setLabel("Sign-in link")
                            .setLifetimeSeconds(
                                Math.ceilDiv(ports.sessions().lifetimeMillis(), 1000))
                            .build()));
    if (!links.use(link.secretHash())) {
      ports
          .meta()
          .call(
              stub ->
                  stub.revokeToken(
                      RevokeTokenRequest.newBuilder()
                          .setTenant(link.tenant())
                          .setTokenId(token.getTokenId())
                          .build()));
      throw unusable(links.find(link.secretHash()).orElse(link));
    }
    audit.record(
        link.tenant(), user.getName(), "accept", "Sign-in link of " + user.getName(), AuditLog.OK);
    return ports.sessions().open(new SessionRequest(token.getToken()));
  }

  /** Abandons the deliveries in progress. */
  @Override
  public void close() {
    deliveries.shutdownNow();
  }

  private SignInLink load(@Nullable SignInLinkSecret request) {
    String secret = request == null || request.secret() == null ? "" : request.secret();
    SignInLink link = links.find(Sha256.hex(secret)).orElse(null);
    if (link == null) {
      audit.recordAnonymous("accept", ErrorCode.UNAUTHENTICATED.name());
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "This sign-in link is not valid.",
          "Check that you copied the whole link. " + NEW_LINK);
    }
    if (link.state() != SignInLink.State.PENDING || link.expiresEpochMillis() <= clock.millis()) {
      throw unusable(link);
    }
    return link;
  }

  private Principal requireUser(SignInLink link) {
    return records
        .findUser(link.tenant(), Ids.name(link.userId()))
        .filter(user -> user.getId().equals(link.userId()))
        .filter(user -> findRecipient(user, link.addressHash()).isPresent())
        // A link that was requested during a revocation is stored after the other links are
        // revoked.
        .filter(this::hasAccess)
        .orElseThrow(() -> unusable(link));
  }

  /** Audits the failed attempt and returns its error. */
  private WeirException unusable(SignInLink link) {
    audit.record(
        AuditRepository.ANONYMOUS_TENANT,
        "",
        "accept",
        "Sign-in link of " + Ids.name(link.userId()),
        ErrorCode.UNAUTHENTICATED.name());
    if (link.state() == SignInLink.State.USED) {
      return new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "This sign-in link has already been used.",
          NEW_LINK + " If you did not use it yourself, notify an administrator.");
    }
    return new WeirException(
        ErrorCode.UNAUTHENTICATED,
        link.expiresEpochMillis() <= clock.millis()
            ? "This sign-in link has expired."
            : "This sign-in link was revoked.",
        NEW_LINK);
  }

  /** Returns the user's address if it has this hash and the user may sign in with a link. */
  private static Optional<String> findRecipient(Principal user, String addressHash) {
    // The built-in administrator cannot be disabled, and its sessions cannot be revoked.
    return user.getDisabled() || user.getSingleSignOn() || user.getName().equals(Ids.BUILT_IN_ADMIN)
        ? Optional.empty()
        : UserDirectory.emailOf(user).filter(address -> hash(address).equals(addressHash));
  }

  private static String hash(String address) {
    return Sha256.hex(address.toLowerCase(Locale.ROOT));
  }
}
