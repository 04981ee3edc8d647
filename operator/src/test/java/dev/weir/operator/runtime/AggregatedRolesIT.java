package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Asks a real API server what the holders of the installed roles, and of the built-in roles that
 * aggregate them, may do.
 */
class AggregatedRolesIT {
  private static final String SCALE = "computeclusters/scale";
  private static final List<String> KINDS = Arrays.stream(Kind.values()).map(Kind::plural).toList();
  private static final List<String> READ = List.of("get", "list", "watch");
  private static final List<String> WRITE =
      List.of("create", "update", "patch", "delete", "deletecollection");

  private static KubernetesClient client;
  private static String namespace;

  @BeforeAll
  static void install() throws IOException {
    client = TestingControlPlane.shared().client();
    namespace = TestingControlPlane.shared().namespace("roles");
    Stream.of(Files.readString(Path.of("src/main/kubernetes/operator.yaml")).split("(?m)^---$"))
        .filter(
            document -> document.contains("/aggregate-to-") || document.contains("\"weir-team\""))
        .map(document -> Serialization.unmarshal(document, ClusterRole.class))
        .forEach(role -> client.resource(role).serverSideApply());
  }

  @ParameterizedTest
  @ValueSource(strings = {"view", "weir-view"})
  void shouldLetViewersReadEverythingButRolesAndReports(String role) throws Exception {
    List<String> viewable = new ArrayList<>(KINDS);
    viewable.removeAll(List.of("warehouseroles", "reports"));

    assertPermits(role, permissions(viewable, READ), List.of("get " + SCALE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"edit", "weir-edit"})
  void shouldLetEditorsScaleButWriteNoSpec(String role) throws Exception {
    assertPermits(role, permissions(KINDS, READ), scaling());
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin", "weir-admin"})
  void shouldLetAdministratorsWriteEverythingButStatuses(String role) throws Exception {
    assertPermits(role, permissions(KINDS, concat(READ, WRITE)), scaling());
  }

  @Test
  void shouldLetTeamMembersWriteOnlyTheKindsThatAttach() throws Exception {
    List<String> kinds = List.of("tables", "models", "dashboards", "notebooks", "reports");

    assertPermits("weir-team", permissions(kinds, concat(READ, WRITE)), List.of());
  }

  private static void assertPermits(String role, List<String> onKinds, List<String> onScale)
      throws Exception {
    String user = "holder-of-" + role;
    client
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withName(role)
                .withNamespace(namespace)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role)
                .addNewSubject("rbac.authorization.k8s.io", "User", user, null)
                .build())
        .create();
    List<String> statuses = KINDS.stream().map(kind -> kind + "/status").toList();
    List<String> candidates =
        concat(
            concat(permissions(KINDS, concat(READ, WRITE)), scaling()),
            permissions(statuses, List.of("update", "patch")));

    // The controller manager aggregates the roles asynchronously.
    Eventually.holds(
        () ->
            assertThat(candidates.stream().filter(it -> isAllowed(user, namespace, it)))
                .containsExactlyInAnyOrderElementsOf(concat(onKinds, onScale)));
    assertThat(isAllowed(user, "default", "get warehouses")).as("another namespace").isFalse();
  }

  private static boolean isAllowed(String user, String inNamespace, String permission) {
    String[] parts = permission.split("[ /]", -1);
    return client
        .authorization()
        .v1()
        .subjectAccessReview()
        .create(
            new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(user)
                .withNewResourceAttributes()
                .withNamespace(inNamespace)
                .withGroup(ApiGroup.NAME)
                .withVerb(parts[0])
                .withResource(parts[1])
                .withSubresource(parts.length > 2 ? parts[2] : null)
                .endResourceAttributes()
                .endSpec()
                .build())
        .getStatus()
        .getAllowed();
  }

  private static List<String> scaling() {
    return permissions(List.of(SCALE), List.of("get", "update", "patch"));
  }

  private static List<String> permissions(List<String> resources, List<String> verbs) {
    return resources.stream()
        .flatMap(resource -> verbs.stream().map(verb -> verb + " " + resource))
        .toList();
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
