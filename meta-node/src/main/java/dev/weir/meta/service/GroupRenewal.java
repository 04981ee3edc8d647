package dev.weir.meta.service;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.OidcScopes;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.SignInPolicy;
import dev.weir.meta.oidc.RefreshFlow;
import dev.weir.meta.oidc.VerifiedIdentity;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.ProviderAccount;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the groups of absent users with their refresh tokens, after half of the groups' lifetime.
 * Only the leader renews, because a provider may revoke a token that is used twice. Thread-safe.
 */
final class GroupRenewal implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRenewal.class);
  private static final Duration SCAN_INTERVAL_MAX = Duration.ofSeconds(30);
  private static final long SCAN_MILLIS_MIN = 100;
  private static final int ATTEMPTS_PER_LIFETIME = 144;
  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final AccessDirectory directory;
  private final String tenant;
  private final Function<SignInPolicy, RefreshFlow> flows;
  private final Clock clock;
  private final PeriodicTask task =
      PeriodicTask.paced("meta-group-renewal", SCAN_INTERVAL_MAX, this::scan).onVirtualThread();

  /** The time of each user's recent attempt. Only the task uses the map. */
  private final Map<String, Long> attempts = new HashMap<>();

  private volatile BooleanSupplier leader = () -> false;

  GroupRenewal(
      MetaLog log,
      AccessDirectory directory,
      String tenant,
      Function<SignInPolicy, RefreshFlow> flows,
      Clock clock) {
    this.log = log;
    this.directory = directory;
    this.tenant = tenant;
    this.flows = flows;
    this.clock = clock;
  }

  void start(BooleanSupplier isLeader) {
    leader = isLeader;
    task.startNow();
  }

  /** Replaces a user's refresh token with that of a sign-in, which may be empty. */
  void store(String userId, String sealed) {
    update(
        userId,
        account -> account.toBuilder().setSealedRefreshToken(sealed).clearRenewalFailure().build());
    if (!sealed.isEmpty()) {
      // The lifetime may have become shorter than the current interval.
      task.wake();
    }
  }

  private Duration scan() {
    if (!leader.getAsBoolean()) {
      return SCAN_INTERVAL_MAX;
    }
    SignInPolicy policy = log.read(directory::signInPolicy);
    if (policy.oidc() == null || !OidcScopes.isOffline(policy.oidc())) {
      return SCAN_INTERVAL_MAX;
    }
    long retryMillis = policy.groupsMillis() / ATTEMPTS_PER_LIFETIME;
    attempts.values().removeIf(time -> clock.millis() - time >= retryMillis);
    PeriodicTask.forEach(
        log.read(
            view ->
                view.scan(StateKeys.principals(tenant), FROM_FIRST, PrincipalStore.PRINCIPALS_MAX)),
        entry -> renewIfDue(entry, policy));
    return Duration.ofMillis(
        Math.clamp(retryMillis, SCAN_MILLIS_MIN, SCAN_INTERVAL_MAX.toMillis()));
  }

  private void renewIfDue(StateView.Entry entry, SignInPolicy policy) {
    PrincipalRecord user = RecordParser.parse(entry, PrincipalRecord.parser());
    String id = Ids.of(StateKeys.nameOf(entry.key()), user.getGeneration());
    String sealed = user.getAccount().getSealedRefreshToken();
    long now = clock.millis();
    if (!user.getDisabled()
        && !sealed.isEmpty()
        && now - user.getAccount().getConfirmedMillis() >= policy.groupsMillis() / 2
        && leader.getAsBoolean()
        && attempts.putIfAbsent(id, now) == null) {
      renew(flows.apply(policy), id, sealed, now);
    }
  }

  /** A sign-in or an access token that arrives during the renewal takes precedence. */
  private void renew(RefreshFlow flow, String userId, String sealed, long started) {
    Consumer<String> replace =
        next ->
            update(
                userId,
                account ->
                    account.getSealedRefreshToken().equals(sealed)
                        ? account.toBuilder().setSealedRefreshToken(next).build()
                        : account);
    try {
      VerifiedIdentity identity = flow.renew(sealed, started, replace);
      updateIfOlder(
          userId,
          started,
          account ->
              ProviderUserStore.restate(account, identity, started).toBuilder()
                  .clearRenewalFailure()
                  .build());
    } catch (WeirException e) {
      LOG.warn("cannot renew groups: user={} cause={}", Ids.name(userId), e.getMessage());
      updateIfOlder(
          userId,
          started,
          account -> account.toBuilder().setRenewalFailure(e.getMessage()).build());
    }
  }

  private void updateIfOlder(String userId, long millis, UnaryOperator<ProviderAccount> change) {
    update(
        userId, account -> account.getConfirmedMillis() < millis ? change.apply(account) : account);
  }

  /** Changes the account of a user, unless the user was dropped. */
  private void update(String userId, UnaryOperator<ProviderAccount> change) {
    String name = Ids.name(userId);
    byte[] key = StateKeys.principal(tenant, name);
    boolean unused =
        WriteConflictException.retry(
            "the user",
            () -> {
              Versioned<byte[]> found = log.read(view -> view.find(key));
              if (found == null) {
                return false;
              }
              PrincipalRecord user = RecordParser.parse(found.value(), PrincipalRecord.parser());
              ProviderAccount changed = change.apply(user.getAccount());
              if (!user.hasAccount()
                  || !Ids.of(name, user.getGeneration()).equals(userId)
                  || changed.equals(user.getAccount())) {
                return false;
              }
              WriteConflictException.requireUnchanged(ConditionalWrite.of(tenant), key, found)
                  .changesAccess()
                  .put(key, user.toBuilder().setAccount(changed).build())
                  .commit(log);
              return true;
            });
  }

  @Override
  public void close() {
    task.close();
  }
}
