package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsResponse;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.ListRolesResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Principal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads users and roles, with their current permissions, from the meta service. A disabled user is
 * treated like a dropped one. Thread-safe.
 */
public final class UserDirectory {
  /** The longest address that SMTP can deliver to (RFC 5321). */
  private static final int EMAIL_LENGTH_MAX = 254;

  private static final Pattern EMAIL =
      Pattern.compile("[\\w.!#$%&'*+/=?^`{|}~-]+@[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");

  private final MetaServiceCalls meta;

  public UserDirectory(MetaServiceBlockingStub meta) {
    this.meta = new MetaServiceCalls(meta);
  }

  /** Returns all users, sorted by name. */
  public List<Caller> list(String tenant) {
    return enabled(tenant, "").map(Caller::of).toList();
  }

  /** Returns the user with this name. */
  public Optional<Caller> findByName(String tenant, String name) {
    return enabled(tenant, name)
        .filter(user -> user.getName().equals(name))
        .map(Caller::of)
        .filter(user -> !user.hasGuestName() && !Teams.isTeam(user.id()))
        .findFirst();
  }

  /** Returns the user with this {@linkplain #emailOf email address}, ignoring case. */
  public Optional<Caller> findByEmail(String tenant, String address) {
    return enabled(tenant, "")
        .filter(user -> emailOf(user).filter(address::equalsIgnoreCase).isPresent())
        .map(Caller::of)
        .findFirst();
  }

  /** Returns the {@linkplain #emailOf email address} of the user with this ID. */
  public Optional<String> findEmail(String tenant, String userId) {
    return findPrincipal(tenant, userId)
        .filter(user -> !user.getDisabled())
        .flatMap(UserDirectory::emailOf);
  }

  /** Returns the user's email address, or else the user's name if that is an address. */
  public static Optional<String> emailOf(Principal user) {
    return Stream.of(user.getEmail(), user.getName()).filter(UserDirectory::isEmail).findFirst();
  }

  /** Returns whether the string is a single email address without a display name. */
  public static boolean isEmail(String text) {
    return text.length() <= EMAIL_LENGTH_MAX && EMAIL.matcher(text).matches();
  }

  private Stream<Principal> enabled(String tenant, String name) {
    return principals(tenant, name).getPrincipalsList().stream()
        .filter(user -> !user.getDisabled());
  }

  /**
   * Returns the user with this ID, or empty if the user was dropped, even if the name was reused.
   */
  public Optional<Caller> find(String tenant, String userId) {
    return findPrincipal(tenant, userId).filter(user -> !user.getDisabled()).map(Caller::of);
  }

  /**
   * Like {@link #find}, for work that runs while the user is away. With only a part of the user's
   * roles, such work could silently produce fewer rows.
   *
   * @throws WeirException PERMISSION_DENIED if the user is disabled, or if roles from the identity
   *     provider have expired
   */
  public Optional<Caller> findForJob(String tenant, String userId) {
    Optional<Principal> user = findPrincipal(tenant, userId);
    if (user.isPresent() && user.get().getDisabled()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The job runs as " + user.get().getName() + ", who is disabled.",
          "Ask an administrator to enable that user, or take the job over by changing it.");
    }
    user.ifPresent(RoleExpiry::requireCurrent);
    return user.map(Caller::of);
  }

  /** Returns a warning if the schedules of the user with this ID depend on a sign-in. */
  public Optional<String> findScheduleWarning(String tenant, String userId) {
    return findPrincipal(tenant, userId).flatMap(RoleExpiry::findWarning);
  }

  private Optional<Principal> findPrincipal(String tenant, String userId) {
    return principals(tenant, Ids.name(userId)).getPrincipalsList().stream()
        .filter(user -> user.getId().equals(userId))
        .findFirst();
  }

  /**
   * Returns a guest principal, which has exactly the permissions of the role with this ID. Returns
   * empty if the role was dropped.
   */
  public Optional<Caller> findGuest(String tenant, String roleId) {
    return find(tenant, Caller.ROLE_PREFIX + roleId);
  }

  /**
   * Returns the names of former and disabled users, their email addresses in lowercase, and the
   * names of current or former role members.
   */
  public Set<String> listKnownNames(String tenant) {
    ListPrincipalsResponse users = principals(tenant, "");
    Set<String> names = new HashSet<>(users.getFormerNamesList());
    for (Principal user : users.getPrincipalsList()) {
      if (user.getDisabled()) {
        names.add(user.getName());
        emailOf(user).ifPresent(address -> names.add(address.toLowerCase(Locale.ROOT)));
      }
    }
    roles(tenant).getRolesList().forEach(role -> names.addAll(role.getMembersList()));
    return names;
  }

  /**
   * Returns a function that maps role names to IDs. A role that does not exist yet maps to the ID
   * that it will get when it is created. A resource can therefore be applied before the roles that
   * it names.
   */
  public UnaryOperator<String> loadRoleIds(String tenant) {
    ListRolesResponse response = roles(tenant);
    Map<String, String> ids = new HashMap<>(response.getNextIdsMap());
    response.getRolesList().forEach(role -> ids.put(role.getName(), role.getId()));
    return name -> ids.getOrDefault(name, Ids.of(name, 1));
  }

  private ListPrincipalsResponse principals(String tenant, String name) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder().setTenant(tenant).setName(name).build();
    return meta.call(stub -> stub.listPrincipals(request));
  }

  private ListRolesResponse roles(String tenant) {
    ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(tenant).build();
    return meta.call(stub -> stub.listRoles(request));
  }
}
