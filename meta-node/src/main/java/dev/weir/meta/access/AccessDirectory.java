package dev.weir.meta.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.RoleExpiry;
import dev.weir.contracts.meta.v1.AttributeValues;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateStore;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.RoleRecord;
import dev.weir.meta.state.v1.TokenPointer;
import dev.weir.meta.state.v1.TokenRecord;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches tokens, principals and grants, which every request looks up. The cache is cleared whenever
 * the access rules of any tenant change. It is filled under the state's read lock and cleared under
 * its write lock, so it is never older than the state. Thread-safe.
 */
public final class AccessDirectory {
  /**
   * Maximum number of entries per cache. A full cache is simply cleared, because reloading an entry
   * takes only a few reads.
   */
  private static final int ENTRIES_MAX = 10_000;

  /** Maximum number of roles per tenant. */
  public static final int ROLES_MAX = 10_000;

  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final Clock clock;
  private final Map<ByteBuffer, TokenOwner> owners = new ConcurrentHashMap<>();
  private final Map<SubjectKey, Loaded> subjects = new ConcurrentHashMap<>();
  private volatile @Nullable SignInPolicy policy;

  private record Loaded(Subject subject, GroupMembership groups) {}

  private record TokenOwner(String tenant, String tokenId, String principal, long expiresMillis) {}

  private record SubjectKey(String tenant, String principal) {}

  /**
   * Creates the directory.
   *
   * @param log provides consistent reads of the state
   * @param store notifies of access changes
   * @param clock used to check the expiry of tokens and groups
   */
  public AccessDirectory(MetaLog log, StateStore store, Clock clock) {
    this.log = log;
    this.clock = clock;
    store.onAccessChange(
        () -> {
          owners.clear();
          subjects.clear();
        });
  }

  /** Returns the principal of an API token, or empty if it is unknown, revoked or expired. */
  public Optional<Subject> findByToken(String token) {
    ByteBuffer hash = ByteBuffer.wrap(Tokens.hash(token));
    return log.read(
        view -> {
          TokenOwner owner = owner(view, hash);
          if (owner == null || isExpired(owner)) {
            return Optional.empty();
          }
          Subject subject = subject(view, owner.tenant(), owner.principal());
          if (subject.principal().getDisabled()) {
            return Optional.empty();
          }
          return Optional.of(
              new Subject(
                  subject.principal().toBuilder().setTokenId(owner.tokenId()).build(),
                  subject.grants()));
        });
  }

  /** Returns the settings that govern users of the identity provider. */
  public SignInPolicy signInPolicy(StateView view) {
    SignInPolicy current = SignInPolicy.read(view, policy);
    policy = current;
    return current;
  }

  private boolean isExpired(TokenOwner owner) {
    return owner.expiresMillis() != 0 && owner.expiresMillis() <= clock.millis();
  }

  private @Nullable TokenOwner owner(StateView view, ByteBuffer hash) {
    TokenOwner cached = owners.get(hash);
    if (cached != null) {
      return cached;
    }
    Versioned<byte[]> pointer = view.find(StateKeys.tokenByHash(hash.array()));
    if (pointer == null) {
      return null;
    }
    TokenPointer token = RecordParser.parse(pointer.value(), TokenPointer.parser());
    byte[] stored =
        Objects.requireNonNull(view.find(StateKeys.token(token.getTenant(), token.getTokenId())))
            .value();
    TokenRecord record = RecordParser.parse(stored, TokenRecord.parser());
    TokenOwner owner =
        new TokenOwner(
            token.getTenant(),
            token.getTokenId(),
            record.getPrincipal(),
            record.getExpiresMillis());
    putBounded(owners, hash, owner);
    return owner;
  }

  /**
   * Like {@link #subject(StateView, String, String)}, but reads the current state itself instead of
   * taking a view.
   */
  public Subject subject(String tenant, String principal) {
    return log.read(view -> subject(view, tenant, principal));
  }

  /**
   * Returns the named principal with its grants.
   *
   * @throws WeirException UNAUTHENTICATED if the principal does not exist
   */
  public Subject subject(StateView view, String tenant, String principal) {
    SubjectKey key = new SubjectKey(tenant, principal);
    Loaded cached = subjects.get(key);
    if (cached != null && isCurrent(view, cached.groups())) {
      return cached.subject();
    }
    Versioned<byte[]> found = view.find(StateKeys.principal(tenant, principal));
    Subject role =
        found == null && principal.startsWith(Caller.ROLE_PREFIX) ? guestSubject(view, key) : null;
    if (role != null) {
      return role;
    }
    if (found == null && principal.startsWith(Teams.PREFIX)) {
      Subject team = TeamSubjects.load(view, tenant, principal);
      putBounded(subjects, key, new Loaded(team, GroupMembership.NONE));
      return team;
    }
    if (found == null) {
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "principal '" + principal + "' does not exist in tenant '" + tenant + "'");
    }
    Loaded loaded =
        load(view, tenant, principal, RecordParser.parse(found.value(), PrincipalRecord.parser()));
    putBounded(subjects, key, loaded);
    return loaded.subject();
  }

  /**
   * Returns the permissions that a principal has in common with all users in {@code limitedBy}.
   *
   * @throws WeirException UNAUTHENTICATED if the principal or one of these users does not exist,
   *     PERMISSION_DENIED if the groups of one of these users have expired
   */
  public EffectiveAccess access(
      StateView view, String tenant, String principal, List<String> limitedBy) {
    return access(view, tenant, principal, limitedBy, Map.of());
  }

  /** Like {@link #access(StateView, String, String, List)}, with the attributes of a guest. */
  public EffectiveAccess access(
      StateView view,
      String tenant,
      String principal,
      List<String> limitedBy,
      Map<String, AttributeValues> guestAttributes) {
    Subject first = subject(view, tenant, principal);
    if (!guestAttributes.isEmpty() && Caller.of(first.principal()).hasGuestName()) {
      first =
          new Subject(
              first.principal().toBuilder().putAllAttributes(guestAttributes).build(),
              first.grants());
    }
    List<Subject> subjects = new ArrayList<>();
    subjects.add(first);
    for (String id : limitedBy) {
      subjects.add(loadAuthor(view, tenant, id, Caller.of(first.principal())));
    }
    return new EffectiveAccess(subjects);
  }

  private Subject loadAuthor(StateView view, String tenant, String id, Caller caller) {
    Subject author;
    try {
      author = subject(view, tenant, Ids.name(id));
    } catch (WeirException e) {
      throw e.code() == ErrorCode.UNAUTHENTICATED && caller.hasGuestName()
          ? dropped(id, caller)
          : e;
    }
    if (!author.principal().getId().equals(id)) {
      throw dropped(id, caller);
    }
    RoleExpiry.requireCurrentAuthor(author.principal(), caller);
    return author;
  }

  private static WeirException dropped(String authorId, Caller caller) {
    return new WeirException(
        ErrorCode.UNAUTHENTICATED,
        "the user '" + caller.describeAuthor(authorId) + "' was dropped");
  }

  /**
   * Returns the guest principal that has the permissions of one role, or null if the role does not
   * exist.
   */
  private @Nullable Subject guestSubject(StateView view, SubjectKey key) {
    String name = key.principal().substring(Caller.ROLE_PREFIX.length());
    Versioned<byte[]> found = view.find(StateKeys.role(key.tenant(), name));
    if (found == null) {
      return null;
    }
    RoleRecord role = RecordParser.parse(found.value(), RoleRecord.parser());
    String roleId = Ids.of(name, role.getGeneration());
    Subject subject =
        new Subject(
            Principal.newBuilder()
                .setTenant(key.tenant())
                .setName(key.principal())
                .setId(Caller.ROLE_PREFIX + roleId)
                .setDisplayName("Guest")
                .addRoles(name)
                .putRoleRevisions(roleId, role.getRevision())
                .build(),
            role.getGrantsList().stream().map(grant -> ResolvedGrant.of(name, grant)).toList());
    putBounded(subjects, key, new Loaded(subject, GroupMembership.NONE));
    return subject;
  }

  private Loaded load(StateView view, String tenant, String principal, PrincipalRecord record) {
    Principal.Builder user =
        Principal.newBuilder()
            .setTenant(tenant)
            .setName(principal)
            .setId(Ids.of(principal, record.getGeneration()))
            .setDisplayName(record.getDisplayName())
            .setEmail(record.getEmail())
            .putAllAssignedAttributes(
                UserAttributes.encode(StoredAttributes.read(record.getAttributesMap())))
            .setSingleSignOn(record.hasAccount())
            .setService(record.getService())
            .setAdminGranted(record.getAdmin());
    if (record.getDisabled()) {
      return new Loaded(
          new Subject(user.setDisabled(true).build(), List.of()), GroupMembership.NONE);
    }
    GroupMembership groups =
        record.hasAccount()
            ? signInPolicy(view).membership(record.getAccount(), clock.millis())
            : GroupMembership.NONE;
    Map<String, List<String>> claimed =
        StoredAttributes.fromClaims(record.getAccount(), signInPolicy(view).oidc());
    claimed.keySet().removeAll(record.getAttributesMap().keySet());
    user.putAllAttributes(user.getAssignedAttributesMap())
        .putAllAttributes(UserAttributes.encode(groups.expired() ? Map.of() : claimed));
    boolean needsProvider = groups.admin() || (!claimed.isEmpty() && !record.getAdmin());
    List<String> roles = new ArrayList<>();
    Map<String, Long> revisions = new HashMap<>();
    List<ResolvedGrant> grants = new ArrayList<>();
    for (StateView.Entry entry : view.scan(StateKeys.roles(tenant), FROM_FIRST, ROLES_MAX)) {
      RoleRecord role = RecordParser.parse(entry.value().value(), RoleRecord.parser());
      String name = StateKeys.nameOf(entry.key());
      boolean byGroup = groups.names().contains(name);
      if (role.getMembersList().contains(principal) || (byGroup && !groups.expired())) {
        roles.add(name);
        revisions.put(Ids.of(name, role.getGeneration()), role.getRevision());
        role.getGrantsList().forEach(grant -> grants.add(ResolvedGrant.of(name, grant)));
      }
      needsProvider |= byGroup && !role.getMembersList().contains(principal);
    }
    if (needsProvider && (groups.expired() || !signInPolicy(view).renews(record.getAccount()))) {
      user.setGroupsExpiryMillis(groups.expiresMillis())
          .setRenewalFailure(record.getAccount().getRenewalFailure());
    }
    Principal loaded =
        user.setAdmin(record.getAdmin() || (groups.admin() && !groups.expired()))
            .setGroupsExpired(needsProvider && groups.expired())
            .addAllRoles(roles)
            .putAllRoleRevisions(revisions)
            .build();
    return new Loaded(new Subject(loaded, grants), groups);
  }

  /** Groups expire and settings change without an access change that would clear the cache. */
  private boolean isCurrent(StateView view, GroupMembership groups) {
    return groups.equals(GroupMembership.NONE)
        || (groups.policyVersion() == signInPolicy(view).version()
            && (groups.expired() || clock.millis() < groups.expiresMillis()));
  }

  private static <K, V> void putBounded(Map<K, V> cache, K key, V value) {
    if (cache.size() >= ENTRIES_MAX) {
      cache.clear();
    }
    cache.put(key, value);
  }
}
