package dev.weir.operator.install;

import static dev.weir.operator.install.Permissions.rule;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.TeamKind;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A ClusterRole for users, which Kubernetes aggregates into its built-in role of the same name, if
 * there is one. Each aggregated role includes the permissions of the previous one, so that it can
 * also be bound alone. None may write a status.
 */
enum AggregatedRole {
  /** Reads the kinds that hold neither credentials nor access rules. */
  VIEW,

  /**
   * Also reads the other kinds and scales ComputeClusters. Writes no spec: the operator applies
   * content as the warehouse's administrator, and the remaining kinds define pods that mount its
   * credentials.
   */
  EDIT,

  /** Writes every kind, which is equivalent to administering the warehouse. */
  ADMIN,

  /**
   * Writes the kinds that a team can attach. It is bound in a team's namespace, and is part of no
   * built-in role.
   */
  TEAM;

  private static final List<String> READ = List.of("get", "list", "watch");
  private static final List<String> READ_AND_WRITE =
      List.of("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection");

  /** Returns the name without the prefix, which is that of the built-in role. */
  String builtIn() {
    return name().toLowerCase(Locale.ROOT);
  }

  Map<String, String> labels() {
    return this == TEAM
        ? Map.of()
        : Map.of("rbac.authorization.k8s.io/aggregate-to-" + builtIn(), "true");
  }

  List<PolicyRule> rules() {
    if (this == TEAM) {
      List<String> attachable =
          Arrays.stream(Kind.values())
              .filter(kind -> TeamKind.find(kind.text()).isPresent())
              .map(Kind::plural)
              .toList();
      return List.of(rule(ApiGroup.NAME, attachable, READ_AND_WRITE));
    }
    List<String> kinds =
        Arrays.stream(Kind.values())
            .filter(kind -> this != VIEW || isViewable(kind))
            .map(Kind::plural)
            .toList();
    return List.of(
        rule(ApiGroup.NAME, kinds, this == ADMIN ? READ_AND_WRITE : READ),
        rule(
            ApiGroup.NAME,
            List.of(Kind.COMPUTE_CLUSTER.plural() + "/scale"),
            this == VIEW ? List.of("get") : List.of("get", "update", "patch")));
  }

  private static boolean isViewable(Kind kind) {
    return switch (kind) {
      case WAREHOUSE,
          COMPUTE_CLUSTER,
          BACKUP,
          CONNECTION,
          TABLE,
          STREAM,
          SERVICE_USER,
          MODEL,
          DASHBOARD,
          NOTEBOOK ->
          true;
      // A webhook URL in a Report can be a credential. The built-in role view hides Roles too.
      case REPORT, WAREHOUSE_ROLE -> false;
    };
  }
}
