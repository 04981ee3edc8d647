package dev.weir.operator.runtime;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watched namespaces in which the operator has RBAC permissions. Other namespaces, such as
 * deleted ones, must be skipped: their informers would never sync and would block startup. The set
 * is determined once, so the process must restart when it changes. Thread-safe.
 */
final class PermittedNamespaces implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PermittedNamespaces.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

  private final KubernetesClient client;
  private final Set<String> watched;
  private final Set<String> ofOwners;
  private final Set<String> ofContent;
  private final PeriodicTask checks;

  /**
   * @param watched the configured namespaces; empty for all, which a ClusterRole covers
   * @param onChange called when the permitted namespaces change
   */
  PermittedNamespaces(KubernetesClient client, Set<String> watched, Runnable onChange) {
    this.client = client;
    this.watched = watched;
    this.ofOwners = orAll(this::withSecrets);
    this.ofContent = orAll(() -> permitted(ApiGroup.NAME, Kind.DASHBOARD.plural()));
    this.checks =
        PeriodicTask.every("namespace-permissions", CHECK_INTERVAL, () -> checkForChange(onChange));
    if (!watched.isEmpty()) {
      checks.start();
    }
  }

  /** Returns the namespaces in which Warehouses and ComputeClusters are reconciled. */
  Set<String> ofOwners() {
    return ofOwners;
  }

  /**
   * Returns the namespaces in which content is reconciled. Includes terminating namespaces, where
   * finalizers must still be removed.
   */
  Set<String> ofContent() {
    return ofContent;
  }

  /**
   * Returns the permitted namespaces, or all watched namespaces if none is permitted or the check
   * fails. If none is permitted, waiting delays no usable namespace, and the informers start as
   * soon as the permissions are granted.
   */
  private Set<String> orAll(Supplier<Set<String>> request) {
    try {
      Set<String> permitted = request.get();
      if (permitted.size() < watched.size()) {
        LOG.error(
            "the operator has permissions only in {} of the watched namespaces {}; "
                + "upgrade the Helm release to grant the missing permissions",
            permitted,
            watched);
      }
      return permitted.isEmpty() ? watched : permitted;
    } catch (KubernetesClientException e) {
      LOG.warn(
          "cannot check the operator's permissions; assuming that all watched namespaces "
              + "are permitted",
          e);
      return watched;
    }
  }

  private void checkForChange(Runnable onChange) {
    Set<String> now = withSecrets();
    if (!now.isEmpty() && !now.equals(ofOwners)) {
      LOG.warn(
          "the namespaces in which the operator has permissions are now {} instead of" + " {}",
          now,
          ofOwners);
      onChange.run();
    }
  }

  /**
   * Returns the namespaces in which the operator may list Secrets. Only a namespace's own Role
   * grants this, so it shows that the Role exists.
   */
  private Set<String> withSecrets() {
    return permitted("", "secrets");
  }

  private Set<String> permitted(String group, String resource) {
    return watched.stream()
        .filter(namespace -> mayList(namespace, group, resource))
        .collect(Collectors.toUnmodifiableSet());
  }

  private boolean mayList(String namespace, String group, String resource) {
    SelfSubjectAccessReview request =
        new SelfSubjectAccessReviewBuilder()
            .withNewSpec()
            .withNewResourceAttributes()
            .withNamespace(namespace)
            .withGroup(group)
            .withResource(resource)
            .withVerb("list")
            .endResourceAttributes()
            .endSpec()
            .build();
    return client
        .authorization()
        .v1()
        .selfSubjectAccessReview()
        .create(request)
        .getStatus()
        .getAllowed();
  }

  @Override
  public void close() {
    checks.close();
  }
}
