package dev.weir.operator.warehouse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.endpoint.HttpRoute;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.desired.IngressObjects;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reconciles the HTTPRoute that exposes the web app and the Iceberg REST catalog. Routes are polled
 * instead of watched, because a cluster may lack the Gateway API.
 */
public final class HttpRoutes {
  private static final String API_VERSION = "gateway.networking.k8s.io/v1";
  private static final String KIND = "HTTPRoute";
  private static final String FIELD = "spec.web.httpRoute";
  private static final ResourceDefinitionContext TYPE =
      new ResourceDefinitionContext.Builder()
          .withGroup("gateway.networking.k8s.io")
          .withVersion("v1")
          .withKind(KIND)
          .withPlural("httproutes")
          .withNamespaced(true)
          .build();

  /**
   * Disables the Gateway's timeout, which would abort event streams and queries that wait for
   * nodes.
   */
  private static final Map<String, String> NO_TIMEOUT = Map.of("request", "0s");

  private HttpRoutes() {}

  /**
   * Applies the route, or deletes it if the spec has none.
   *
   * @return the reasons why the route does not serve requests; they block no other object
   */
  static List<String> reconcile(
      KubernetesClient client, ObjectApplier applier, WarehouseModel model) {
    WarehouseNames names = model.names();
    Optional<HasMetadata> desired = of(model);
    if (desired.isEmpty()) {
      applier.pruneUnwatched(
          model.labels(),
          client
              .genericKubernetesResources(TYPE)
              .inNamespace(names.namespace())
              .withName(names.web())
              .get());
      return List.of();
    }
    if (!client.supports(API_VERSION, KIND)) {
      return List.of(
          FIELD
              + ": the Gateway API is not installed: there is no kind "
              + KIND
              + " in "
              + API_VERSION
              + "; install it, or use spec.web.ingress");
    }
    HasMetadata live = applier.applyUnwatched(model.labels(), desired.get());
    return problems(client.getKubernetesSerialization().convertValue(live, JsonNode.class));
  }

  /** Builds the route, if the spec has one. */
  public static Optional<HasMetadata> of(WarehouseModel model) {
    HttpRoute spec = model.spec().web().httpRoute();
    if (spec == null) {
      return Optional.empty();
    }
    WarehouseNames names = model.names();
    GenericKubernetesResource route = new GenericKubernetesResource();
    route.setApiVersion(API_VERSION);
    route.setKind(KIND);
    route.setMetadata(
        new ObjectMetaBuilder(model.metadata(WarehouseNames.WEB, names.web()))
            .withAnnotations(spec.annotations())
            .build());
    route.setAdditionalProperty(
        "spec",
        Map.of(
            "parentRefs", spec.parentRefs(),
            "hostnames", List.of(spec.host()),
            "rules", List.of(rule(IngressObjects.ICEBERG, names.meta()), rule("/", names.web()))));
    return Optional.of(route);
  }

  private static Map<String, Object> rule(String prefix, String service) {
    return Map.of(
        "matches", List.of(Map.of("path", Map.of("type", "PathPrefix", "value", prefix))),
        "backendRefs", List.of(Map.of("name", service, "port", PodEnvironment.HTTP_PORT)),
        "timeouts", NO_TIMEOUT);
  }

  /** Returns the objections that the Gateways' controllers recorded in the route's status. */
  private static List<String> problems(JsonNode route) {
    JsonNode parents = route.at("/status/parents");
    if (parents.isEmpty()) {
      return List.of(
          FIELD
              + ".parentRefs: no Gateway has accepted the route yet; check that the Gateway exists and that its controller is running");
    }
    List<String> problems = new ArrayList<>();
    for (JsonNode parent : parents) {
      for (JsonNode condition : parent.path("conditions")) {
        if (condition.path("type").asText().matches("Accepted|ResolvedRefs")
            && condition.path("status").asText().equals("False")) {
          problems.add(
              "%s.parentRefs: Gateway \"%s\" does not serve the route (%s): %s"
                  .formatted(
                      FIELD,
                      parent.at("/parentRef/name").asText(),
                      condition.path("reason").asText(),
                      condition.path("message").asText()));
        }
      }
    }
    return problems;
  }
}
