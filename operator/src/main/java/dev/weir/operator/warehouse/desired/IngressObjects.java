package dev.weir.operator.warehouse.desired;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.endpoint.Ingress;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLSBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the Ingress that exposes the web app and the Iceberg REST catalog. Has no side effects.
 */
public final class IngressObjects {
  /** The networks from which an ingress controller or a mesh's sidecar reaches a pod. */
  static final String PROXY_NETWORKS =
      "10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7";

  // The Contour ingress controller needs these annotations for WebSockets and long responses. Other
  // controllers ignore them.
  private static final String WEBSOCKET_ROUTES = "projectcontour.io/websocket-routes";
  private static final String REDIRECT_TO_TLS = "ingress.kubernetes.io/force-ssl-redirect";

  /**
   * Overrides Contour's 15 s response timeout, which would abort event streams and queries that
   * wait for compute nodes.
   */
  private static final String RESPONSE_TIMEOUT = "projectcontour.io/response-timeout";

  /** Disables the ingress timeout; Weir enforces its own timeouts. */
  private static final String NONE = "infinity";

  private static final String LIVE = "/api/v1/live";

  /**
   * The path of the Iceberg REST catalog. Clients such as PyIceberg, Trino and Spark append {@code
   * /v1} to it.
   */
  private static final String CATALOG = "/iceberg";

  public static final String ICEBERG = CATALOG + "/v1";

  private IngressObjects() {}

  static List<HasMetadata> of(WarehouseModel model) {
    Ingress ingress = model.spec().web().ingress();
    if (ingress == null) {
      return List.of();
    }
    WarehouseNames names = model.names();
    return List.of(
        new IngressBuilder()
            .withNewMetadataLike(model.metadata(WarehouseNames.WEB, names.web()))
            .withAnnotations(annotations(ingress))
            .endMetadata()
            .withNewSpec()
            .withIngressClassName(ingress.className())
            .withTls(
                ingress.tlsSecretRef() == null
                    ? List.of()
                    : List.of(
                        new IngressTLSBuilder()
                            .withHosts(ingress.host())
                            .withSecretName(ingress.tlsSecretRef().name())
                            .build()))
            .addNewRule()
            .withHost(ingress.host())
            .withNewHttp()
            .addNewPath()
            .withPath(LIVE)
            .withPathType("Prefix")
            .withNewBackend()
            .withNewService()
            .withName(names.web())
            .withNewPort()
            .withName("http")
            .endPort()
            .endService()
            .endBackend()
            .endPath()
            .addNewPath()
            .withPath(ICEBERG)
            .withPathType("Prefix")
            .withNewBackend()
            .withNewService()
            .withName(names.meta())
            .withNewPort()
            .withName("http")
            .endPort()
            .endService()
            .endBackend()
            .endPath()
            .addNewPath()
            .withPath("/")
            .withPathType("Prefix")
            .withNewBackend()
            .withNewService()
            .withName(names.web())
            .withNewPort()
            .withName("http")
            .endPort()
            .endService()
            .endBackend()
            .endPath()
            .endHttp()
            .endRule()
            .endSpec()
            .build());
  }

  /** Returns the user's annotations, with defaults for those that are not set. */
  private static Map<String, String> annotations(Ingress ingress) {
    Map<String, String> annotations = new LinkedHashMap<>(ingress.annotations());
    annotations.putIfAbsent(WEBSOCKET_ROUTES, LIVE);
    annotations.putIfAbsent(RESPONSE_TIMEOUT, NONE);
    if (ingress.tlsSecretRef() != null) {
      annotations.putIfAbsent(REDIRECT_TO_TLS, "true");
    }
    return annotations;
  }

  /**
   * Returns the catalog URL for Iceberg clients: external if possible, otherwise cluster-internal.
   */
  public static String catalogUrl(Warehouse warehouse) {
    return externalUrl(warehouse).orElseGet(WarehouseNames.of(warehouse)::metaUrl) + CATALOG;
  }

  /** Returns the web app URL for browsers: external if possible, otherwise cluster-internal. */
  public static String publicUrl(Warehouse warehouse) {
    return externalUrl(warehouse).orElseGet(WarehouseNames.of(warehouse)::webUrl);
  }

  /** Returns the URL of the Ingress, or else of the HTTPRoute, if the Warehouse has either. */
  public static Optional<String> externalUrl(Warehouse warehouse) {
    Ingress ingress = warehouse.getSpec().web().ingress();
    if (ingress != null) {
      return Optional.of(
          (ingress.tlsSecretRef() == null ? "http://" : "https://") + ingress.host());
    }
    return Optional.ofNullable(warehouse.getSpec().web().httpRoute())
        .map(route -> (route.https() ? "https://" : "http://") + route.host());
  }
}
