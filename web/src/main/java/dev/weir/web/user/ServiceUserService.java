package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.owner.ServiceTokens;
import dev.weir.contracts.owner.ServiceTokens.Entry;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.session.Administrators;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Manages the users of ServiceUser resources for their reconcilers, which must be administrators. A
 * user is marked when it is created, and an unmarked user is never changed. Thread-safe.
 */
public final class ServiceUserService {
  private static final String OPERATION = "manage service users";
  private static final Pattern API_TOKEN = Pattern.compile("weir_[\\w-]{1,100}");

  private final MetaServiceCalls meta;
  private final AccessRecords records;
  private final UserService users;
  private final AuditLog audit;
  private final InstantSource clock;

  public ServiceUserService(
      MetaServiceCalls meta, UserService users, AuditLog audit, InstantSource clock) {
    this.meta = meta;
    this.records = new AccessRecords(meta);
    this.users = users;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Ensures that the user exists, is enabled and is no administrator, and lists its tokens.
   *
   * @param token the content of the user's Secret, which may be anything
   * @throws WeirException ALREADY_EXISTS if another kind of user has the name
   */
  public ServiceTokens put(Caller caller, String name, String token) {
    Administrators.require(caller, OPERATION);
    Principal user =
        records
            .findUser(caller.tenant(), UserFields.name(name))
            .orElseGet(() -> create(caller, name));
    if (!user.getService()) {
      throw taken(name);
    }
    if (user.getDisabled() || user.getAdminGranted()) {
      meta.call(
          stub -> stub.changePrincipal(changeOf(user).setDisabled(false).setAdmin(false).build()));
      audit.record(caller, "update", "User " + name + ": enabled, no administrator", AuditLog.OK);
    }
    String currentId = findTokenId(token).orElse("");
    Map<Boolean, List<Entry>> tokens =
        records.listValidTokens(caller.tenant(), clock.millis()).stream()
            .filter(each -> each.getPrincipal().equals(name))
            .map(
                each -> new Entry(each.getTokenId(), each.getLabel(), each.getCreatedEpochMillis()))
            .sorted(Comparator.comparingLong(Entry::createdEpochMillis).reversed())
            .collect(Collectors.partitioningBy(each -> each.id().equals(currentId)));
    return new ServiceTokens(tokens.get(true).stream().findFirst().orElse(null), tokens.get(false));
  }

  /**
   * Issues a token and returns its secret. It has no expiry, so that an outage of the reconciler
   * locks no client out.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public String createToken(Caller caller, String name, String label) {
    Principal user = require(caller, name);
    CreateTokenResponse created =
        meta.call(
            stub ->
                stub.createToken(
                    CreateTokenRequest.newBuilder()
                        .setTenant(user.getTenant())
                        .setPrincipal(name)
                        .setLabel(label)
                        .build()));
    audit.record(caller, "create", "Token " + created.getTokenId() + " of " + name, AuditLog.OK);
    // A person may have taken over the name in the meantime.
    Principal unused = require(caller, name);
    return created.getToken();
  }

  /**
   * Disables the user, which revokes its tokens. It retains its ID, roles and content.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public void disable(Caller caller, String name) {
    Principal user = require(caller, name);
    meta.call(stub -> stub.changePrincipal(changeOf(user).setDisabled(true).build()));
    audit.record(caller, "update", "User " + name + ": disabled", AuditLog.OK);
    users.revokeAccess(caller, name);
  }

  private Principal create(Caller caller, String name) {
    if (records.listUsers(caller.tenant()).stream()
        .anyMatch(other -> other.getName().equalsIgnoreCase(name))) {
      throw taken(name);
    }
    Principal.Builder user =
        Principal.newBuilder()
            .setTenant(caller.tenant())
            .setName(name)
            .setDisplayName(name)
            .setService(true);
    Principal created =
        meta.call(
            stub ->
                stub.putPrincipal(
                    PutPrincipalRequest.newBuilder().setPrincipal(user).setOnlyNew(true).build()));
    audit.record(caller, "create", "User " + name + " as service user", AuditLog.OK);
    if (!created.getService()) {
      users.delete(caller, name);
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "The meta service runs a release without service users.",
          "Wait until the upgrade has finished.");
    }
    return created;
  }

  private Optional<String> findTokenId(String token) {
    // Meta would send any other value to the identity provider.
    if (!API_TOKEN.matcher(token).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          meta.call(
                  stub ->
                      stub.authenticate(AuthenticateRequest.newBuilder().setToken(token).build()))
              .getTokenId());
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAUTHENTICATED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Principal require(Caller caller, String name) {
    Administrators.require(caller, OPERATION);
    return records
        .findUser(caller.tenant(), name)
        .filter(Principal::getService)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no service user '" + name + "'.",
                    "Apply a ServiceUser resource."));
  }

  private static ChangePrincipalRequest.Builder changeOf(Principal user) {
    return ChangePrincipalRequest.newBuilder().setTenant(user.getTenant()).setName(user.getName());
  }

  private static WeirException taken(String name) {
    return new WeirException(
        ErrorCode.ALREADY_EXISTS,
        "the user '" + name + "' exists and is not a service user",
        "create the resource again with another spec.userName, or drop that user");
  }
}
