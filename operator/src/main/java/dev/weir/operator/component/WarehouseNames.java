package dev.weir.operator.component;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;

/**
 * Names of the objects that the operator makes for a Warehouse, and the addresses of its parts.
 * Pure.
 *
 * @param namespace of the Warehouse
 * @param name of the Warehouse
 */
public record WarehouseNames(String namespace, String name) {
  /** Components, as labels name them. */
  public static final String META = "meta";

  public static final String GATEWAY = "gateway";
  public static final String WEB = "web";
  public static final String WORKER = "worker";
  public static final String STORAGE = "storage";
  public static final String DATABASE = "database";
  public static final String REDIS = "redis";
  public static final String SEARCH = "search";

  /** The volume that a pod writes to; the claims of its disks are called after it. */
  public static final String DATA = "data";

  /** The component of a ComputeCluster's nodes. */
  public static final String COMPUTE = "compute";

  /** The operator, which calls the parts and so has a certificate like them. */
  public static final String OPERATOR = "operator";

  public static final int STORAGE_PORT = 9000;
  public static final int DATABASE_PORT = 5432;
  public static final int REDIS_PORT = 6379;
  public static final int SEARCH_PORT = 9200;

  /** Name of the bucket, the database and its user, where the operator runs these services. */
  public static final String OWN = "weir";

  /** The names for {@code warehouse}. */
  public static WarehouseNames of(Warehouse warehouse) {
    return new WarehouseNames(warehouse.namespaceOrDefault(), warehouse.getMetadata().getName());
  }

  /** Labels of the Warehouse's objects. */
  public Labels labels() {
    return new Labels("Warehouse", name, name);
  }

  /** The catalog's StatefulSet, and the Service of its members that are ready. */
  public String meta() {
    return name + "-meta";
  }

  /** The pod of a member. */
  public String metaPod(int ordinal) {
    return meta() + "-" + ordinal;
  }

  /** The claim of a member's disk. */
  public String metaDisk(int ordinal) {
    return DATA + "-" + metaPod(ordinal);
  }

  /** The Service that gives every member a name of its own, ready or not. */
  public String metaMembers() {
    return name + "-meta-members";
  }

  public String metaGroup() {
    return name + "-meta-group";
  }

  /** The host name of a member; it stays when the pod is made again. */
  public String metaMemberHost(int ordinal) {
    return metaPod(ordinal) + "." + host(metaMembers());
  }

  public String gateway() {
    return name + "-gateway";
  }

  /** The web app's Deployment and Service. */
  public String web() {
    return name + "-web";
  }

  public String worker() {
    return name + "-worker";
  }

  public String storage() {
    return name + "-storage";
  }

  public String storageMembers() {
    return name + "-storage-members";
  }

  public String database() {
    return name + "-database";
  }

  public String redis() {
    return name + "-redis";
  }

  public String search() {
    return name + "-search";
  }

  public String adminSecret() {
    return name + "-admin";
  }

  /** The Secret with the token that the parts share. */
  public String partsSecret() {
    return name + "-parts";
  }

  /** The Secret with what its Connections need to reach their databases. */
  public String connectionsSecret() {
    return name + "-connections";
  }

  /** The Secret with the authority that signs the parts' certificates; no pod mounts it. */
  public String authoritySecret() {
    return partsSecret() + "-authority";
  }

  /** The Secret with the certificate of a part, or of the operator. */
  public String tlsSecret(String component) {
    return partsSecret() + "-" + component;
  }

  /** The host name in the certificate of every meta pod, whatever address it is called at. */
  public String metaName() {
    return host(meta());
  }

  /** The host name in the certificate of every gateway, whatever address it is called at. */
  public String gatewayName() {
    return host(gatewayPods());
  }

  /** The host name in the certificate of every compute node; there is no Service of this name. */
  public String computeName() {
    return host(name + "-" + COMPUTE);
  }

  /** Where gRPC clients find MetaService. */
  public String metaTarget() {
    return "dns:///" + host(meta()) + ":" + PodEnvironment.META_PORT;
  }

  public String metaUrl() {
    return https(meta());
  }

  /** The ConfigMap that tells gateways which ComputeClusters there are. */
  public String clusters() {
    return name + "-clusters";
  }

  /** The Service with the addresses of all gateways that are ready. */
  public String gatewayPods() {
    return name + "-gateway-pods";
  }

  /** The Service with the addresses of all gateways, also of those that are about to stop. */
  public String gatewayAll() {
    return name + "-gateway-all";
  }

  /** Where parts send new queries. */
  public String gatewayTarget() {
    return host(gatewayPods()) + ":" + PodEnvironment.PARTS_PORT;
  }

  /** Where parts fetch results, also from a gateway that is about to stop. */
  public String gatewayAllTarget() {
    return host(gatewayAll()) + ":" + PodEnvironment.PARTS_PORT;
  }

  /** Where browsers and programs reach the web app inside the cluster. */
  public String webUrl() {
    return "http://" + host(web()) + ":" + PodEnvironment.HTTP_PORT;
  }

  /** Where the operator reaches the web app. */
  public String webApiUrl() {
    return https(web());
  }

  /** The name of a Service as every namespace of the cluster resolves it. */
  public String host(String service) {
    return service + "." + namespace + ".svc";
  }

  private String https(String service) {
    return "https://" + host(service) + ":" + PodEnvironment.HTTPS_PORT;
  }
}
