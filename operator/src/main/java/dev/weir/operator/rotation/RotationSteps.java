package dev.weir.operator.rotation;

import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.crds.warehouse.security.Rotation.Credential;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The steps that rotate each credential of one Warehouse. Created for each reconcile. */
record RotationSteps(
    KubernetesClient client,
    ComponentAddresses addresses,
    WarehouseNames names,
    ObservedObjects observed,
    MetaAccess meta) {

  /** Calls the Warehouse's meta group. */
  interface MetaAccess {
    String call(Function<MetaServiceBlockingStub, String> call);
  }

  /** Adds a new value to the Secret. The old value stays valid. */
  void start(RotatingSecret secret, String request) throws IOException {
    String old = secret.current();
    String fresh =
        secret.kind() == Credential.ADMIN_TOKEN
            ? meta.call(AdminTokens::create)
            : SecretValues.random();
    if (secret.kind() == Credential.REDIS) {
      ManagedPasswords.setRedis(redis(), old, List.of(old, fresh));
    }
    if (secret.kind() == Credential.INTERNAL_TOKEN) {
      // Every pod must accept the new token before any pod sends it.
      secret.store(client, request, old, fresh, null);
    } else {
      secret.store(client, request, fresh, null, old);
    }
  }

  /**
   * Keeps the previous value valid for pods that lack the new one. A restarted Redis forgets it.
   */
  void keepPreviousValid(RotatingSecret secret) throws IOException {
    String previous = secret.previous();
    if (secret.kind() == Credential.REDIS && previous != null) {
      setRedis(secret, previous, List.of(previous, secret.current()));
    }
  }

  /** Takes the next step. Call it only after every pod has had the Secret's values for a while. */
  void advance(RotatingSecret secret) throws IOException, SQLException {
    String next = secret.next();
    if (next != null) {
      secret.store(client, null, next, null, secret.current());
    } else if (revoke(secret, Objects.requireNonNull(secret.previous()))) {
      secret.store(client, null, secret.current(), null, null);
    }
  }

  /** Makes the server reject the previous value. Returns false if that is still in progress. */
  private boolean revoke(RotatingSecret secret, String previous) throws IOException, SQLException {
    switch (secret.kind()) {
      case INTERNAL_TOKEN -> {} // the pods reject it once it is removed from the Secret
      case ADMIN_TOKEN ->
          meta.call(
              stub -> {
                AdminTokens.revoke(stub, previous, secret.current());
                return "";
              });
      case DATABASE ->
          ManagedPasswords.setPostgres(
              addresses.managed(names, names.database(), WarehouseNames.DATABASE_PORT),
              secret.values().getOrDefault("username", WarehouseNames.MANAGED_NAME),
              previous,
              secret.current());
      case REDIS -> setRedis(secret, previous, List.of(secret.current()));
      case STORAGE -> {
        return restartStorage(secret);
      }
    }
    return true;
  }

  /**
   * Logs in with either password, because a Redis that was restarting may know only the old one.
   */
  private void setRedis(RotatingSecret secret, String previous, List<String> passwords)
      throws IOException {
    try {
      ManagedPasswords.setRedis(redis(), secret.current(), passwords);
    } catch (IOException rejected) {
      ManagedPasswords.setRedis(redis(), previous, passwords);
    }
  }

  /**
   * Restarts MinIO, which reads its root password only at startup. Returns true once it is back.
   */
  private boolean restartStorage(RotatingSecret secret) {
    String revision = Objects.requireNonNull(secret.annotation(RotatingSecret.CONFIRMED));
    if (!revision.equals(secret.annotation(CredentialRotator.RESTART))) {
      secret.annotate(client, Map.of(CredentialRotator.RESTART, revision));
      return false;
    }
    return observed
        .find(StatefulSet.class, names.storage())
        .filter(
            set ->
                revision.equals(
                    set.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .get(CredentialRotator.RESTART)))
        .filter(set -> Rollout.of(set).complete())
        .isPresent();
  }

  private HostPort redis() {
    return addresses.managed(names, names.redis(), WarehouseNames.REDIS_PORT);
  }
}
