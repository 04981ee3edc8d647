package dev.weir.meta.service;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.StoredAttributes;
import dev.weir.meta.access.Subject;
import dev.weir.meta.access.TeamSubjects;
import dev.weir.meta.oidc.VerifiedIdentity;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.service.ProviderAccountIndex.User;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.ProviderAccount;
import dev.weir.meta.state.v1.StringList;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and updates the users of the identity provider. {@link ProviderAccountIndex} identifies
 * them. The name is chosen once, and never one that another user has. Thread-safe.
 */
final class ProviderUserStore {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderUserStore.class);

  /** The width of the metadata DB's columns for user names. */
  private static final int NAME_LENGTH_MAX = 128;

  /** The precision of a token's time of issue. */
  private static final long SECOND_MILLIS = 1_000;

  /** Unchanged groups are stored again only after this fraction of their lifetime. */
  private static final int CONFIRMATIONS_PER_LIFETIME = 100;

  private final MetaLog log;
  private final AccessDirectory directory;
  private final String tenant;
  private final String administrator;

  ProviderUserStore(MetaLog log, AccessDirectory directory, MetaConfig.Bootstrap bootstrap) {
    this.log = log;
    this.directory = directory;
    this.tenant = bootstrap.tenant();
    this.administrator = bootstrap.principal();
  }

  /** Returns the user of a sign-in, whose groups replace the stored groups. */
  Subject signIn(VerifiedIdentity identity, long nowMillis) {
    long confirmed = Math.max(nowMillis, identity.issuedMillis());
    return store(identity, before -> restate(before, identity, confirmed));
  }

  boolean exists(VerifiedIdentity identity) {
    return log.read(view -> find(view, identity) != null);
  }

  /**
   * Returns the user of an access token. The newest token determines the groups, so an older token
   * cannot bring back a group that was removed.
   */
  Subject admit(VerifiedIdentity identity, long groupsMillis) {
    return store(
        identity,
        before -> merge(before, restate(before, identity, identity.issuedMillis()), groupsMillis));
  }

  private static ProviderAccount merge(
      ProviderAccount before, ProviderAccount stated, long groupsMillis) {
    long newerBy = stated.getConfirmedMillis() - before.getConfirmedMillis();
    if (newerBy <= -SECOND_MILLIS) {
      return before;
    }
    if (newerBy <= 0) {
      // The order of two statements within one second is unknown, so a value needs both.
      Set<String> groups = Set.copyOf(stated.getGroupsList());
      Map<String, StringList> claims = new HashMap<>(before.getClaimsMap());
      claims.entrySet().retainAll(stated.getClaimsMap().entrySet());
      return before.toBuilder()
          .clearClaims()
          .putAllClaims(claims)
          .clearGroups()
          .addAllGroups(before.getGroupsList().stream().filter(groups::contains).toList())
          .build();
    }
    boolean unchanged =
        stated.getGroupsList().equals(before.getGroupsList())
            && stated.getClaimsMap().equals(before.getClaimsMap());
    return unchanged && newerBy < groupsMillis / CONFIRMATIONS_PER_LIFETIME ? before : stated;
  }

  static ProviderAccount restate(
      ProviderAccount before, VerifiedIdentity identity, long confirmedMillis) {
    return before.toBuilder()
        .setUsername(Objects.requireNonNullElse(identity.username(), before.getUsername()))
        .clearGroups()
        .addAllGroups(identity.groups())
        .clearClaims()
        .putAllClaims(StoredAttributes.write(identity.attributeClaims()))
        .setConfirmedMillis(confirmedMillis)
        .build();
  }

  /** Writes until the stored user is up to date, which it already is for most requests. */
  private Subject store(VerifiedIdentity identity, UnaryOperator<ProviderAccount> update) {
    return WriteConflictException.retry(
        "the user",
        () -> {
          Step step = log.read(view -> plan(view, identity, update));
          if (step.write() == null) {
            return Objects.requireNonNull(step.current());
          }
          step.write().commit(log);
          // Read by account, not by name: the user may have been dropped and the name reused.
          Subject stored = log.read(view -> subject(view, find(view, identity)));
          if (stored == null) {
            throw new WriteConflictException();
          }
          return stored;
        });
  }

  /** Either the user, who is up to date, or the write that updates the user. */
  private record Step(@Nullable Subject current, @Nullable ConditionalWrite write) {}

  private Step plan(
      StateView view, VerifiedIdentity identity, UnaryOperator<ProviderAccount> update) {
    ProviderAccountIndex index = new ProviderAccountIndex(view, tenant, identity);
    User user = index.find();
    if (user == null) {
      return new Step(null, create(view, index, identity, update));
    }
    if (user.record().getDisabled()) {
      throw refused("Your user is disabled in Weir.", "Ask an administrator to enable it.");
    }
    ProviderAccount account = index.identify(user.name(), update.apply(user.account()));
    if (account.equals(user.account()) && index.isComplete() && !hasNewEmail(identity, account)) {
      return new Step(subject(view, user), null);
    }
    PrincipalRecord.Builder record = user.record().toBuilder().setAccount(account);
    if (!identity.displayName().isEmpty()) {
      record.setDisplayName(identity.displayName());
    }
    byte[] key = StateKeys.principal(tenant, user.name());
    ConditionalWrite write =
        index
            .complete(ConditionalWrite.of(tenant), user.name())
            .changesAccess()
            .requireUnchanged(key, user.changedAt(), WriteConflictException::new);
    storeEmail(view, identity, user.name(), record, write);
    return new Step(null, write.put(key, record.build()));
  }

  private static boolean hasNewEmail(VerifiedIdentity identity, ProviderAccount account) {
    return !identity.email().isEmpty() && !identity.email().equalsIgnoreCase(account.getEmail());
  }

  /**
   * Stores the provider's address, unless an administrator has set another or it belongs to another
   * user. In no case may a report take it, or the address that it replaces, for an external one.
   */
  private void storeEmail(
      StateView view,
      VerifiedIdentity identity,
      String name,
      PrincipalRecord.Builder record,
      ConditionalWrite write) {
    if (!hasNewEmail(identity, record.getAccount())) {
      return;
    }
    String before = record.getEmail();
    boolean assigned =
        !before.isEmpty() && !before.equalsIgnoreCase(record.getAccount().getEmail());
    record.getAccountBuilder().setEmail(identity.email());
    if (assigned || UserRules.findOtherOwner(view, tenant, name, identity.email()).isPresent()) {
      UserRules.retireEmail(view, tenant, name, identity.email(), write);
    } else {
      UserRules.retireEmail(view, tenant, name, before, write);
      record.setEmail(identity.email());
    }
  }

  private @Nullable Subject subject(StateView view, @Nullable User user) {
    return user == null ? null : directory.subject(view, tenant, user.name());
  }

  private @Nullable User find(StateView view, VerifiedIdentity identity) {
    return new ProviderAccountIndex(view, tenant, identity).find();
  }

  private ConditionalWrite create(
      StateView view,
      ProviderAccountIndex index,
      VerifiedIdentity identity,
      UnaryOperator<ProviderAccount> update) {
    String name =
        requireFreeName(
            view, identity.username() == null ? identity.fallbackName() : identity.username());
    if (identity.username() == null && name.equals(identity.subject())) {
      LOG.warn(
          "identity provider sent no user name, naming the user after its subject: user={} hint={}",
          name,
          "If this user is a person, allow the client the scopes 'profile' and 'email' or set"
              + " spec.auth.oidc.usernameClaim, and drop the user before it owns anything.");
    }
    byte[] key = StateKeys.principal(tenant, name);
    byte[] former = StateKeys.formerUser(tenant, name);
    ProviderAccount first =
        ProviderAccount.newBuilder()
            .setIssuer(identity.issuer())
            .setSubject(identity.subject())
            .build();
    ConditionalWrite write =
        ConditionalWrite.of(tenant)
            .changesAccess()
            .requirePresent(StateKeys.tenant(tenant), () -> PrincipalStore.noTenant(tenant))
            .requireAbsent(key, WriteConflictException::new);
    WriteConflictException.requireUnchanged(write, former, view.find(former));
    ConditionalWrite indexed = index.complete(write, name);
    PrincipalRecord.Builder record =
        PrincipalRecord.newBuilder()
            .setDisplayName(identity.displayName().isEmpty() ? name : identity.displayName())
            .setGeneration(FormerNames.nextGeneration(view, former))
            .setAccount(index.identify(name, update.apply(restate(first, identity, 0))));
    storeEmail(view, identity, name, record, indexed);
    return indexed.put(key, record.build());
  }

  private String requireFreeName(StateView view, @Nullable String name) {
    String hint = "Ask an administrator to check spec.auth.oidc.usernameClaim.";
    if (name == null) {
      throw refused(
          "The provider did not send a user name, or only an unverified email address.",
          "Request the scopes 'profile' and 'email' (spec.auth.oidc.scopes), or ask an"
              + " administrator to set spec.auth.oidc.usernameClaim to a claim that the provider"
              + " sends, if necessary 'sub'.");
    }
    if (name.length() > NAME_LENGTH_MAX
        || !NameValidator.isPrintable(name)
        || !name.equals(name.strip())
        || name.startsWith(Caller.ROLE_PREFIX)) {
      throw refused(
          "The user name from the provider has more than %d characters, a control character, a surrounding space or the prefix '%s'."
              .formatted(NAME_LENGTH_MAX, Caller.ROLE_PREFIX),
          hint);
    }
    // The administrator's name stays reserved after a drop, because a restart recreates that user.
    if (name.equalsIgnoreCase(administrator)
        || TeamSubjects.isListed(view, name)
        || view.find(StateKeys.principal(tenant, name)) != null
        || view.find(StateKeys.principal(tenant, name.toLowerCase(Locale.ROOT))) != null) {
      throw refused(
          "The user name '" + name + "' belongs to another user of Weir.",
          "Ask an administrator for another name at the provider, or to drop that user if it is"
              + " your earlier account. If it is your current account, spec.auth.oidc.subjectClaim"
              + " must be set ('oid' for Microsoft Entra ID); then sign in once the way that you"
              + " did before.");
    }
    return name;
  }

  private static WeirException refused(String message, String hint) {
    return new WeirException(ErrorCode.UNAUTHENTICATED, message, hint);
  }
}
