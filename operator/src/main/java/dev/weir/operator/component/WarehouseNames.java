package dev.weir.operator.component;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;

/**
 * The names of the objects that the operator creates for a Warehouse, and the addresses of its
 * components. Immutable.
 *
 * @param namespace the Warehouse's namespace
 * @param name the Warehouse's name
 */
public record WarehouseNames(String namespace, String name) {
  /**
   * The value of the component label on the objects of the meta service. The following constants
   * are the values for the other components.
   */
  public static final String META = "meta";

  public static final String GATEWAY = "gateway";
  public static final String WEB = "web";
  public static final String WORKER = "worker";
  public static final String STORAGE = "storage";
  public static final String DATABASE = "database";
  public static final String REDIS = "redis";
  public static final String SEARCH = "search";
  public static final String BACKUP = "backup";
  public static final String RESTORE = "restore";

  /** The name of a pod's data volume, which is also the prefix of its claim names. */
  public static final String DATA = "data";

  /** The value of the component label on the nodes of a ComputeCluster. */
  public static final String COMPUTE = "compute";

  public static final String TRINO_COORDINATOR = "trino-coordinator";
  public static final String TRINO_WORKER = "trino-worker";

  /**
   * The component name of the operator. The operator calls the other components, so it has its own
   * certificate.
   */
  public static final String OPERATOR = "operator";

  public static final int STORAGE_PORT = 9000;
  public static final int DATABASE_PORT = 5432;
  public static final int REDIS_PORT = 6379;
  public static final int SEARCH_PORT = 9200;

  /** The name of the bucket, database and database user in managed services. */
  public static final String MANAGED_NAME = "weir";

  public static WarehouseNames of(Warehouse warehouse) {
    return new WarehouseNames(warehouse.namespaceOrDefault(), warehouse.getMetadata().getName());
  }

  /** Returns the labels of the Warehouse's objects. */
  public Labels labels() {
    return new Labels("Warehouse", name, name);
  }

  /**
   * Returns the name of the meta StatefulSet, which is also the name of the Service that routes to
   * its ready pods.
   */
  public String meta() {
    return name + "-meta";
  }

  /** Returns the pod name of a meta member. */
  public String metaPod(int ordinal) {
    return meta() + "-" + ordinal;
  }

  /** Returns the name of a meta member's PersistentVolumeClaim. */
  public String metaDisk(int ordinal) {
    return DATA + "-" + metaPod(ordinal);
  }

  /**
   * Returns the name of the headless Service that gives each meta member a DNS name, ready or not.
   */
  public String metaMembers() {
    return name + "-meta-members";
  }

  public String metaGroup() {
    return name + "-meta-group";
  }

  /** Returns the host name of a meta member, which is stable across pod restarts. */
  public String metaMemberHost(int ordinal) {
    return metaPod(ordinal) + "." + host(metaMembers());
  }

  public String gateway() {
    return name + "-gateway";
  }

  /** Returns the name of the web Deployment and Service. */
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

  /** Returns the name of the Secret with the token that the components share. */
  public String componentsSecret() {
    return name + "-parts";
  }

  /** Returns the name of the Secret with the credentials of the Warehouse's Connections. */
  public String connectionsSecret() {
    return name + "-connections";
  }

  /** Returns the name of the Secret with the keys that encrypt stored connection credentials. */
  public String credentialsKeySecret() {
    return name + "-credentials-key";
  }

  /** Returns the name of the Secret with copies of the webhook URLs of the teams' Reports. */
  public String teamsSecret() {
    return name + "-team-webhooks";
  }

  /**
   * Returns the name of the Secret with the CA that signs component certificates. No pod mounts it.
   */
  public String caSecret() {
    return componentsSecret() + "-authority";
  }

  /** Returns the name of the Secret with the certificate of a component or of the operator. */
  public String tlsSecret(String component) {
    return componentsSecret() + "-" + component;
  }

  /**
   * Returns the host name in every meta pod's certificate, regardless of the address used to reach
   * it.
   */
  public String metaName() {
    return host(meta());
  }

  /**
   * Returns the host name in every gateway's certificate, regardless of the address used to reach
   * it.
   */
  public String gatewayName() {
    return host(gatewayPods());
  }

  /** Returns the host name in every compute node's certificate. No Service has this name. */
  public String computeName() {
    return host(name + "-" + COMPUTE);
  }

  /** Returns the gRPC target of MetaService. */
  public String metaTarget() {
    return "dns:///" + host(meta()) + ":" + PodEnvironment.META_PORT;
  }

  public String metaUrl() {
    return https(meta());
  }

  /** Returns the name of the headless Service that resolves to the ready gateways. */
  public String gatewayPods() {
    return name + "-gateway-pods";
  }

  /**
   * Returns the name of the headless Service that resolves to all gateways, including terminating
   * ones.
   */
  public String gatewayAll() {
    return name + "-gateway-all";
  }

  /** Returns the address to which components send new queries. */
  public String gatewayTarget() {
    return host(gatewayPods()) + ":" + PodEnvironment.INTERNAL_PORT;
  }

  /**
   * Returns the address from which components fetch results, which includes terminating gateways.
   */
  public String gatewayAllTarget() {
    return host(gatewayAll()) + ":" + PodEnvironment.INTERNAL_PORT;
  }

  /** Returns the in-cluster URL of the web app for browsers and clients. */
  public String webUrl() {
    return "http://" + host(web()) + ":" + PodEnvironment.HTTP_PORT;
  }

  /** Returns the HTTPS URL at which the operator reaches the web component. */
  public String webApiUrl() {
    return https(web());
  }

  /** Returns the HTTPS URL at which Trino coordinators reach the gateways. */
  public String gatewayUrl() {
    return https(gateway());
  }

  /** Returns the DNS name of a Service, resolvable from any namespace. */
  public String host(String service) {
    return service + "." + namespace + ".svc";
  }

  private String https(String service) {
    return "https://" + host(service) + ":" + PodEnvironment.HTTPS_PORT;
  }
}
