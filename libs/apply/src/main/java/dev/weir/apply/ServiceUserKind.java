package dev.weir.apply;

import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.ApplyResult;
import dev.weir.apply.status.FailureClassifier;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.owner.ServiceTokens;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.user.ServiceUserStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies ServiceUser resources. A rotation issues a token, stores it, and only then revokes, so
 * the Secret holds a valid token after every step.
 */
record ServiceUserKind(Instant now) implements KindApplier<ServiceUser, ServiceUserStatus> {

  static Applier<ServiceUser, ServiceUserStatus> applier(Instant now) {
    return new Applier<>(new ServiceUserKind(now));
  }

  static ApplyResult postpone(ServiceUser resource, Reason reason, String message, Instant now) {
    return applier(now).postpone(resource, reason, message, now);
  }

  /** The Secret ends with its resource, even if another resource adopts the user. */
  static String deleteWithSecret(RestClient api, ServiceUser resource, ResourceLookup lookup) {
    String outcome = applier(Instant.now()).delete(api, resource, lookup);
    lookup.tokenSecrets().delete(resource, resource.secretNameOrDefault());
    return outcome;
  }

  @Override
  public List<Reference> references(ServiceUser resource) {
    return Reference.of(resource.getSpec().warehouseRef(), null);
  }

  @Override
  public ApplyOutcome<ServiceUserStatus> apply(RestClient api, ServiceUser resource, Claim claim) {
    try {
      ServiceUserStatus.Token token = reconcileTokens(api, resource, claim);
      String secret = resource.secretNameOrDefault();
      return ApplyOutcome.asSpecified(
          new ServiceUserStatus(List.of(), null, resource.userNameOrDefault(), secret, token, null),
          "the token is in the Secret " + secret);
    } catch (WeirException e) {
      if (e.code() != ErrorCode.ALREADY_EXISTS) {
        throw e;
      }
      claim.unbind();
      return new ApplyOutcome<>(null, false, Reason.ALREADY_OWNED, FailureClassifier.message(e));
    }
  }

  private ServiceUserStatus.Token reconcileTokens(
      RestClient api, ServiceUser resource, Claim claim) {
    String user = resource.userNameOrDefault();
    TokenSecrets secrets = claim.lookup().tokenSecrets();
    Map<String, String> stored = secrets.load(resource);
    ServiceTokens tokens = putUser(api, user, stored.getOrDefault(TokenSecrets.TOKEN_KEY, ""));
    claim.bind(user);
    releaseFormerSecret(resource, secrets);
    if (!user.equals(stored.get(TokenSecrets.USERNAME_KEY))) {
      // A Secret that cannot be created fails here, before a token is issued.
      secrets.store(resource, Map.of(TokenSecrets.USERNAME_KEY, user));
    }
    TokenRotation rotation = new TokenRotation(resource.getSpec().rotationOrDefault(), now);
    revoke(api, rotation.listObsolete(tokens));
    if (rotation.isDue(tokens)) {
      String token =
          api.post(path(user) + "/tokens", RestClient.object().put("label", rotation.label()))
              .path("token")
              .asText();
      secrets.store(resource, Map.of(TokenSecrets.TOKEN_KEY, token));
      tokens = putUser(api, user, token);
      if (tokens.current() == null) {
        throw new WeirException(
            ErrorCode.COMMIT_CONFLICT,
            "the new token was revoked concurrently",
            "another one will be issued");
      }
      revoke(api, rotation.listObsolete(tokens));
    }
    return rotation.describe(tokens);
  }

  /** Only standalone mode lets the name change. */
  private static void releaseFormerSecret(ServiceUser resource, TokenSecrets secrets) {
    String former = resource.getStatus() == null ? null : resource.getStatus().secretName();
    if (former != null && !former.equals(resource.secretNameOrDefault())) {
      secrets.delete(resource, former);
    }
  }

  private static ServiceTokens putUser(RestClient api, String user, String token) {
    return JsonMappers.LENIENT.convertValue(
        api.put(path(user), RestClient.object().put("token", token)), ServiceTokens.class);
  }

  private static void revoke(RestClient api, List<ServiceTokens.Entry> tokens) {
    for (ServiceTokens.Entry token : tokens) {
      boolean unused = api.deleteIfExists("/api/v1/tokens/" + RestClient.encode(token.id()));
    }
  }

  @Override
  public ServiceUserStatus status(
      ServiceUser resource,
      @Nullable ServiceUserStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return facts == null
        ? new ServiceUserStatus(conditions, generation, null, null, null, lastError)
        : new ServiceUserStatus(
            conditions, generation, facts.user(), facts.secretName(), facts.token(), lastError);
  }

  @Override
  public String delete(RestClient api, ServiceUser resource, Claim claim) {
    return deleteNamed(api, resource.userNameOrDefault());
  }

  @Override
  public Optional<String> findAppliedName(ServiceUser resource) {
    return Optional.ofNullable(resource.getStatus()).map(ServiceUserStatus::user);
  }

  @Override
  public String deleteNamed(RestClient api, String name) {
    return api.deleteIfExists(path(name))
        ? "user "
            + name
            + " was disabled and its tokens were revoked; apply the resource again to enable it"
        : "there is no service user " + name + "; no user was changed";
  }

  private static String path(String user) {
    return "/api/v1/service-users/" + RestClient.encode(user);
  }
}
