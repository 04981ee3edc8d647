package dev.weir.operator.warehouse.desired;

import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.warehouse.ManagedService;
import dev.weir.crds.warehouse.storage.ManagedStorage;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.Claims;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.pod.PodDefaults;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the objects of the services that the operator runs for a Warehouse. These are the object
 * store and the database, unless the spec names external ones, and Redis and OpenSearch if the spec
 * enables them. Has no side effects.
 */
public final class ManagedObjects {
  private static final PodDefaults STORAGE = new PodDefaults("100m", "512Mi");
  private static final PodDefaults DATABASE = new PodDefaults("100m", "512Mi");
  private static final PodDefaults REDIS = new PodDefaults("50m", "256Mi");
  private static final PodDefaults SEARCH = new PodDefaults("100m", "2Gi");
  private static final String STORAGE_FOLDER = "/data";
  private static final String DATABASE_FOLDER = "/var/lib/postgresql/data";
  private static final String REDIS_FOLDER = "/data";
  private static final String SEARCH_HOME = "/usr/share/opensearch";
  private static final String SEARCH_SETTINGS = "/tmp/settings";

  /** The UID of the only user that can read the files of the official OpenSearch image. */
  public static final long SEARCH_USER = 1_000;

  private ManagedObjects() {}

  static List<HasMetadata> storage(WarehouseModel model) {
    if (!ManagedServices.runsStorage(model.warehouse())) {
      return List.of();
    }
    WarehouseNames names = model.names();
    ManagedStorage storage = ManagedServices.storage(model.warehouse());
    Map<String, Integer> port = Map.of("s3", WarehouseNames.STORAGE_PORT);
    ComponentPodBuilder pod =
        pod(model, WarehouseNames.STORAGE, model.config().minioImage(), storage.pod())
            .defaults(STORAGE)
            .arguments("server", servers(names, storage.replicas()))
            .secretVariable("MINIO_ROOT_USER", names.storage(), StorageSettings.ACCESS_KEY_ID)
            .secretVariable(
                "MINIO_ROOT_PASSWORD", names.storage(), StorageSettings.SECRET_ACCESS_KEY)
            // MinIO creates a certificate directory in its home directory.
            .environment("HOME", "/tmp")
            .claimedVolume(WarehouseNames.DATA, STORAGE_FOLDER)
            .initContainer(VolumeOwnership.CONTAINER, VolumeOwnership.ofStorage(STORAGE_FOLDER))
            // Create the bucket as a directory: MinIO treats a directory that exists on every
            // volume as a bucket.
            .initContainer(
                "bucket", "mkdir", "-p", STORAGE_FOLDER + "/" + WarehouseNames.MANAGED_NAME)
            .port("s3", WarehouseNames.STORAGE_PORT)
            .probes(
                ComponentPodBuilder.http("/minio/health/live", WarehouseNames.STORAGE_PORT),
                ComponentPodBuilder.http("/minio/health/ready", WarehouseNames.STORAGE_PORT))
            .spreadFrom(model.labels().selector(WarehouseNames.STORAGE));
    List<HasMetadata> objects = new ArrayList<>();
    objects.add(
        Services.headless(
            model.metadata(WarehouseNames.STORAGE, names.storageMembers()),
            model.labels().selector(WarehouseNames.STORAGE),
            port));
    objects.add(
        Services.clusterIp(
            model.metadata(WarehouseNames.STORAGE, names.storage()),
            model.labels().selector(WarehouseNames.STORAGE),
            port));
    objects.add(
        statefulSet(
            model,
            WarehouseNames.STORAGE,
            names.storage(),
            names.storageMembers(),
            storage.replicas(),
            pod,
            Claims.ofData(WarehouseNames.DATA, storage.size(), storage.storageClassName())));
    if (storage.replicas() > 1) {
      objects.add(
          DisruptionBudgets.oneAtATime(
              model.metadata(WarehouseNames.STORAGE, names.storage()),
              model.labels().selector(WarehouseNames.STORAGE)));
    }
    return objects;
  }

  /** Returns MinIO's server argument: a local directory, or that directory on every pod. */
  private static String servers(WarehouseNames names, int replicas) {
    if (replicas == 1) {
      return STORAGE_FOLDER;
    }
    return "http://%s-{0...%d}.%s:%d%s"
        .formatted(
            names.storage(),
            replicas - 1,
            names.host(names.storageMembers()),
            WarehouseNames.STORAGE_PORT,
            STORAGE_FOLDER);
  }

  static List<HasMetadata> database(WarehouseModel model) {
    if (!ManagedServices.runsDatabase(model.warehouse())) {
      return List.of();
    }
    WarehouseNames names = model.names();
    ManagedService database = ManagedServices.database(model.warehouse());
    PodSettings settings = database.pod();
    ComponentPodBuilder pod =
        pod(model, WarehouseNames.DATABASE, model.config().postgresImage(), settings)
            .defaults(DATABASE)
            .graceSeconds(60)
            .secretVariable("POSTGRES_USER", names.database(), DatabaseSettings.USERNAME)
            .secretVariable("POSTGRES_PASSWORD", names.database(), DatabaseSettings.PASSWORD)
            .environment("POSTGRES_DB", WarehouseNames.MANAGED_NAME)
            // Use a subdirectory: the volume may contain lost+found, and initdb requires an empty
            // directory.
            .environment("PGDATA", DATABASE_FOLDER + "/pgdata")
            .claimedVolume(WarehouseNames.DATA, DATABASE_FOLDER)
            .initContainer(VolumeOwnership.CONTAINER, VolumeOwnership.ofDatabase(DATABASE_FOLDER))
            .emptyDirVolume("sockets", "/var/run/postgresql", null)
            .port("postgresql", WarehouseNames.DATABASE_PORT)
            .probes(
                ComponentPodBuilder.connect(WarehouseNames.DATABASE_PORT),
                ComponentPodBuilder.connect(WarehouseNames.DATABASE_PORT));
    return List.of(
        Services.clusterIp(
            model.metadata(WarehouseNames.DATABASE, names.database()),
            model.labels().selector(WarehouseNames.DATABASE),
            Map.of("postgresql", WarehouseNames.DATABASE_PORT)),
        statefulSet(
            model,
            WarehouseNames.DATABASE,
            names.database(),
            names.database(),
            1,
            pod,
            Claims.ofData(WarehouseNames.DATA, database.size(), database.storageClassName())));
  }

  /** Builds a Redis that syncs every write, so that acknowledged data survives a pod failure. */
  static List<HasMetadata> redis(WarehouseModel model) {
    ManagedService redis = ManagedServices.redis(model.warehouse());
    if (redis == null) {
      return List.of();
    }
    WarehouseNames names = model.names();
    ComponentPodBuilder pod =
        pod(model, WarehouseNames.REDIS, model.config().redisImage(), redis.pod())
            .defaults(REDIS)
            .secretVariable("REDIS_PASSWORD", names.redis(), RedisPodSettings.PASSWORD)
            .arguments(
                "redis-server",
                "--dir",
                REDIS_FOLDER,
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
                "--maxmemory-policy",
                "noeviction",
                "--requirepass",
                "$(REDIS_PASSWORD)")
            .claimedVolume(WarehouseNames.DATA, REDIS_FOLDER)
            .port("redis", WarehouseNames.REDIS_PORT)
            .probes(
                ComponentPodBuilder.connect(WarehouseNames.REDIS_PORT),
                ComponentPodBuilder.connect(WarehouseNames.REDIS_PORT));
    return List.of(
        Services.clusterIp(
            model.metadata(WarehouseNames.REDIS, names.redis()),
            model.labels().selector(WarehouseNames.REDIS),
            Map.of("redis", WarehouseNames.REDIS_PORT)),
        statefulSet(
            model,
            WarehouseNames.REDIS,
            names.redis(),
            names.redis(),
            1,
            pod,
            Claims.ofData(WarehouseNames.DATA, redis.size(), redis.storageClassName())));
  }

  /**
   * Builds an OpenSearch without authentication. A NetworkPolicy lets only the web servers connect
   * to it.
   */
  static List<HasMetadata> search(WarehouseModel model) {
    ManagedService search = ManagedServices.search(model.warehouse());
    if (search == null) {
      return List.of();
    }
    WarehouseNames names = model.names();
    ComponentPodBuilder pod =
        pod(model, WarehouseNames.SEARCH, model.config().openSearchImage(), search.pod())
            .defaults(SEARCH)
            .environment("OPENSEARCH_JAVA_OPTS", "-Xms512m -Xmx512m")
            // OpenSearch writes to its configuration directory at startup, so use a writable copy.
            .initContainer("settings", "cp", "-rT", SEARCH_HOME + "/config", SEARCH_SETTINGS)
            .arguments(
                "env",
                "OPENSEARCH_PATH_CONF=" + SEARCH_SETTINGS,
                SEARCH_HOME + "/bin/opensearch",
                "-Ediscovery.type=single-node",
                "-Enetwork.host=0.0.0.0",
                "-Enode.store.allow_mmap=false",
                "-Eplugins.security.disabled=true")
            .emptyDirVolume("logs", SEARCH_HOME + "/logs", null)
            .claimedVolume(WarehouseNames.DATA, SEARCH_HOME + "/data")
            .port("http", WarehouseNames.SEARCH_PORT)
            .probes(
                ComponentPodBuilder.connect(WarehouseNames.SEARCH_PORT),
                ComponentPodBuilder.connect(WarehouseNames.SEARCH_PORT));
    if (!model.config().openShift() || needsSearchUser(searchImage(pod))) {
      pod.runsAs(SEARCH_USER);
    }
    return List.of(
        Services.clusterIp(
            model.metadata(WarehouseNames.SEARCH, names.search()),
            model.labels().selector(WarehouseNames.SEARCH),
            Map.of("http", WarehouseNames.SEARCH_PORT)),
        statefulSet(
            model,
            WarehouseNames.SEARCH,
            names.search(),
            names.search(),
            1,
            pod,
            Claims.ofData(WarehouseNames.DATA, search.size(), search.storageClassName())));
  }

  /** Returns whether an image is the official one, or a mirror of it. */
  public static boolean needsSearchUser(String image) {
    return image.contains("opensearchproject/opensearch:");
  }

  /** Returns the image after a template has had the chance to replace it. */
  private static String searchImage(ComponentPodBuilder pod) {
    return pod.template(Map.of()).getSpec().getContainers().getFirst().getImage();
  }

  private static ComponentPodBuilder pod(
      WarehouseModel model, String component, String image, PodSettings settings) {
    return new ComponentPodBuilder(component, image, settings)
        .inWarehouse(model.warehouse(), model.config());
  }

  private static HasMetadata statefulSet(
      WarehouseModel model,
      String component,
      String name,
      String service,
      int replicas,
      ComponentPodBuilder pod,
      PersistentVolumeClaim claim) {
    return new StatefulSetBuilder()
        .withMetadata(model.metadata(component, name))
        .withNewSpec()
        .withReplicas(replicas)
        .withServiceName(service)
        .withPodManagementPolicy("Parallel")
        .withPersistentVolumeClaimRetentionPolicy(Claims.retained(model.spec().deletionPolicy()))
        .withNewSelector()
        .withMatchLabels(model.labels().selector(component))
        .endSelector()
        .withTemplate(pod.template(model.labels().of(component)))
        .withVolumeClaimTemplates(claim)
        .endSpec()
        .build();
  }
}
