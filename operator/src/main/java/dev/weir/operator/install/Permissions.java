package dev.weir.operator.install;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The operator's minimal RBAC rules. One test compares them with the requests that the operator
 * makes, and another with the copy in the Helm chart.
 */
public final class Permissions {
  private static final List<String> MANAGE = List.of("get", "list", "watch", "create", "patch");
  private static final List<String> MANAGE_AND_DELETE =
      List.of("get", "list", "watch", "create", "patch", "delete");

  private static final List<String> ALL = Arrays.stream(Kind.values()).map(Kind::plural).toList();

  private Permissions() {}

  /**
   * Returns the cluster-wide rules for removing finalizers. They are needed even if only some
   * namespaces are watched: deleting a namespace deletes the operator's Role in it first, and the
   * deletion cannot finish until the operator has removed its finalizers.
   */
  public static List<PolicyRule> ofFinalizers() {
    List<String> content =
        Arrays.stream(Kind.values()).filter(Kind::isContent).map(Kind::plural).toList();
    return List.of(
        rule(ApiGroup.NAME, ALL, List.of("get", "list", "watch")),
        rule(ApiGroup.NAME, content, List.of("patch")));
  }

  /** Returns the rules for each watched namespace. */
  public static List<PolicyRule> inWatchedNamespaces() {
    return Stream.concat(ofFinalizers().stream(), ofObjects().stream()).toList();
  }

  private static List<PolicyRule> ofObjects() {
    List<String> owners =
        Arrays.stream(Kind.values()).filter(kind -> !kind.isContent()).map(Kind::plural).toList();
    return List.of(
        rule(ApiGroup.NAME, with(ALL, "/status"), List.of("patch")),
        // Needed to set the initial replica count of a ComputeCluster.
        rule(ApiGroup.NAME, List.of(Kind.COMPUTE_CLUSTER.plural() + "/scale"), List.of("update")),
        // Needed to set blockOwnerDeletion on owner references, in Kubernetes clusters that enforce
        // this permission.
        rule(ApiGroup.NAME, with(owners, "/finalizers"), List.of("update")),
        // The operator may not delete these objects, because a Secret can hold the credentials for
        // data that outlives its Warehouse.
        rule("", List.of("configmaps", "secrets"), MANAGE),
        // Needed to set the pod deletion cost, which selects the pods to remove on scale-down.
        rule("", List.of("pods"), List.of("get", "list", "patch")),
        // Needed to lower and restore the requests of a compute pod in standby.
        rule("", List.of("pods/resize"), List.of("patch")),
        // Needed to expand volumes, and to delete the volumes of pods that left the meta Raft
        // group.
        rule("", List.of("persistentvolumeclaims"), List.of("get", "list", "patch", "delete")),
        // Needed to explain missing pods and volumes, which Kubernetes reports only by events.
        rule("", List.of("events"), List.of("list")),
        rule("autoscaling", List.of("horizontalpodautoscalers"), MANAGE_AND_DELETE),
        rule("", List.of("services"), MANAGE_AND_DELETE),
        rule("apps", List.of("deployments", "statefulsets"), MANAGE_AND_DELETE),
        // Needed to take and restore backups.
        rule("batch", List.of("jobs"), List.of("list", "create", "delete")),
        rule("networking.k8s.io", List.of("ingresses", "networkpolicies"), MANAGE_AND_DELETE),
        rule("policy", List.of("poddisruptionbudgets"), MANAGE_AND_DELETE),
        // Needed for Warehouses that reference a cert-manager issuer.
        rule("cert-manager.io", List.of("certificates"), List.of("get", "create", "patch")),
        // Needed for Warehouses that have spec.web.httpRoute.
        rule(
            "gateway.networking.k8s.io",
            List.of("httproutes"),
            List.of("get", "create", "patch", "delete")),
        rule("events.k8s.io", List.of("events"), List.of("create")));
  }

  /** Returns the rules for the leader election Lease in the operator's namespace. */
  public static List<PolicyRule> inOwnNamespace() {
    return List.of(
        rule(
            "coordination.k8s.io", List.of("leases"), List.of("get", "create", "update", "patch")));
  }

  /** Returns the rules for the webhook's certificate Secret in the operator's namespace. */
  public static List<PolicyRule> ofWebhookInOwnNamespace() {
    return List.of(
        // RBAC cannot restrict create by resource name.
        rule("", List.of("secrets"), List.of("create")),
        named(rule("", List.of("secrets"), List.of("get", "update")), WebhookObjects.SECRET));
  }

  /**
   * Returns the cluster-scoped rules for the webhook configuration of the operator in {@code
   * namespace}.
   */
  public static List<PolicyRule> ofWebhook(String namespace) {
    return List.of(
        named(
            rule(
                "admissionregistration.k8s.io",
                List.of("validatingwebhookconfigurations"),
                List.of("get", "patch")),
            WebhookObjects.configuration(namespace)));
  }

  private static PolicyRule named(PolicyRule rule, String name) {
    return new PolicyRuleBuilder(rule).withResourceNames(name).build();
  }

  private static List<String> with(List<String> plurals, String suffix) {
    return plurals.stream().map(plural -> plural + suffix).toList();
  }

  static PolicyRule rule(String group, List<String> resources, List<String> verbs) {
    return new PolicyRuleBuilder()
        .withApiGroups(group)
        .withResources(resources)
        .withVerbs(verbs)
        .build();
  }
}
