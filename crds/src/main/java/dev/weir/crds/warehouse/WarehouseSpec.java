package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.DeletionPolicy;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.warehouse.security.Auth;
import dev.weir.crds.warehouse.security.InternalTls;
import dev.weir.crds.warehouse.security.Rotation;
import dev.weir.crds.warehouse.storage.Storage;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The desired state of a Warehouse. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "self.profile != 'Production' || (has(self.storage) && has(self.database) && has(self.redis))",
    message =
        "profile Production requires storage, database and redis to be set, because "
            + "embedded components are not suitable for production data")
@ValidationRule(
    value = "self.profile != 'Production' || (has(self.meta) && self.meta.replicas >= 3)",
    message = "profile Production requires meta.replicas to be 3 or 5")
@ValidationRule(
    value =
        "self.profile != 'Production' || !has(self.storage) || !has(self.storage.managed) || self.storage.managed.replicas >= 4",
    message = "profile Production requires storage.managed.replicas to be at least 4")
@ValidationRule(
    value =
        "(has(self.storage) && has(self.storage.s3)) == (has(oldSelf.storage) && has(oldSelf.storage.s3)) && (!has(self.storage) || !has(self.storage.s3) || (self.storage.s3.bucket == oldSelf.storage.s3.bucket && (has(self.storage.s3.prefix) ? self.storage.s3.prefix : '') == (has(oldSelf.storage.s3.prefix) ? oldSelf.storage.s3.prefix : '')))",
    message =
        "the storage type, bucket and prefix cannot be changed, because existing tables"
            + " would not be moved; create another Warehouse")
@ValidationRule(
    value =
        "(has(self.storage) && has(self.storage.azure)) == (has(oldSelf.storage) && has(oldSelf.storage.azure)) && (!has(self.storage) || !has(self.storage.azure) || (self.storage.azure.account == oldSelf.storage.azure.account && self.storage.azure.container == oldSelf.storage.azure.container && (has(self.storage.azure.prefix) ? self.storage.azure.prefix : '') == (has(oldSelf.storage.azure.prefix) ? oldSelf.storage.azure.prefix : '')))",
    message =
        "the storage type, account, container and prefix cannot be changed, because existing tables would not be moved; create another Warehouse")
@ValidationRule(
    value =
        "(has(self.storage) && !has(self.storage.managed)) || (has(oldSelf.storage) && !has(oldSelf.storage.managed)) || (has(self.storage) ? self.storage.managed.replicas : 1) == (has(oldSelf.storage) ? oldSelf.storage.managed.replicas : 1)",
    message =
        "storage.managed.replicas cannot be changed, because the object store's number "
            + "of disks is fixed at creation; increase storage.managed.size or create another"
            + " Warehouse")
@ValidationRule(
    value =
        "!has(self.cache) || self.cache.backend != 'Redis' || has(self.cache.redis) || has(self.redis)",
    message = "cache.backend Redis requires redis or cache.redis to be set")
@ValidationRule(
    value = "has(self.tls) == has(oldSelf.tls) && (!has(self.tls) || self.tls == oldSelf.tls)",
    message =
        "tls cannot be changed, because components with certificates from different CAs"
            + " would reject each other")
@ValidationRule(
    value = "!has(self.restore) || has(oldSelf.restore)",
    message =
        "restore cannot be added to an existing Warehouse, because its data would be overwritten;"
            + " create another Warehouse")
@ValidationRule(
    value =
        "!has(self.teams) || self.teams.all(a, self.teams.exists_one(b, b.__namespace__ == a.__namespace__))",
    message = "each namespace may appear only once in teams")
public record WarehouseSpec(
    @Default("Development")
        @JsonPropertyDescription(
            "Deployment profile. Production requires `storage`, `database` and `redis` to be "
                + "set, at least 3 meta replicas, and at least 4 replicas of managed storage.")
        Profile profile,
    @JsonPropertyDescription("Container image of the components. Defaults to the operator's image.")
        @Nullable Image image,
    @JsonPropertyDescription(
            "Pod template merged into every pod of the warehouse, including managed services, compute nodes and Jobs. The settings of a component take precedence.")
        @Nullable PodTemplate podTemplate,
    @JsonPropertyDescription(
            "Object store for table data. Defaults to a managed store on Kubernetes and"
                + " to a local directory in standalone mode.")
        @Nullable Storage storage,
    @JsonPropertyDescription(
            "The meta service, a Raft group that stores the catalog and access control.")
        MetaSettings meta,
    @JsonPropertyDescription(
            "The SQL gateway, which accepts queries and routes them to compute clusters.")
        GatewaySettings gateway,
    @JsonPropertyDescription("The web service, which serves the web app and the REST API.")
        WebSettings web,
    @JsonPropertyDescription(
            "Dedicated pods for background jobs. If omitted, the web pods run the jobs.")
        @Nullable WorkerSettings worker,
    @JsonPropertyDescription(
            "Redis for the job queue and for messages between web servers. If omitted, "
                + "the metadata DB is used instead.")
        @Nullable ServiceSettings redis,
    @JsonPropertyDescription(
            "The cache of query results, thumbnails, exports and report images. Defaults to the object store.")
        @Nullable CacheSettings cache,
    @JsonPropertyDescription(
            "The metadata DB, a PostgreSQL, MySQL or MariaDB database for dashboards, notebooks and other"
                + " web app data. Defaults to a managed database on Kubernetes and to an "
                + "embedded one in standalone mode.")
        @Nullable ServiceSettings database,
    @JsonPropertyDescription(
            "OpenSearch for a search index shared by all web servers. `managed` works "
                + "only in profile Development. If omitted, each web server builds its own "
                + "index.")
        @Nullable ServiceSettings search,
    @JsonPropertyDescription(
            "Issuer of the certificates for TLS between components. If omitted, the "
                + "operator manages its own CA. Immutable.")
        @Nullable InternalTls tls,
    @JsonPropertyDescription("Replaces the generated tokens and passwords while Weir is in use.")
        @Nullable Rotation rotation,
    @JsonPropertyDescription("Authentication settings.") Auth auth,
    @Size(max = 200)
        @JsonPropertyDescription(
            "Namespaces that may attach Tables, Models, Dashboards, Notebooks and Reports, each with a role. "
                + "Removing an entry suspends its content and deletes nothing. The Warehouse's own namespace has administrator privileges unless it is listed.")
        List<Team> teams,
    @Size(max = 100)
        @JsonPropertyDescription(
            "The Git repositories to which users propose changes of managed content.")
        List<GitRepository> repositories,
    @JsonPropertyDescription("SMTP server for reports and alerts. If omitted, no email is sent.")
        @Nullable Mail mail,
    @JsonPropertyDescription(
            "Restrictions on report webhooks. If omitted, webhooks may call only public "
                + "addresses.")
        @Nullable Webhooks webhooks,
    @JsonPropertyDescription("Export of OpenTelemetry traces. If omitted, none are recorded.")
        @Nullable Tracing tracing,
    @JsonPropertyDescription(
            "Price of CPU time, for the usage page and the `cost` of dashboards and reports. If "
                + "omitted, an administrator can set the price in the web app.")
        @Nullable Pricing pricing,
    @JsonPropertyDescription(
            "Calendar of dashboards and structured queries. Its fields default to UTC, Monday and "
                + "January. If omitted, an administrator can set the calendar in the web app.")
        @Nullable CalendarSettings calendar,
    @JsonPropertyDescription(
            "The ComputeCluster for queries that do not specify one. Defaults to the "
                + "warehouse's oldest cluster.")
        @Nullable ObjectRef defaultComputeClusterRef,
    @JsonPropertyDescription(
            "Stops every pod of the warehouse and its ComputeClusters, and retains the data. "
                + "Unset it to start them again.")
        @Nullable Boolean hibernate,
    @JsonPropertyDescription(
            "A backup to restore once, before the warehouse serves. Can be set only at creation."
                + " Standalone mode uses `weir restore` instead.")
        @Nullable Restore restore,
    @Default("Retain")
        @JsonPropertyDescription(
            "Whether the warehouse's tables and volumes are kept (Retain) or deleted "
                + "(Delete) when this resource is deleted.")
        DeletionPolicy deletionPolicy) {

  public WarehouseSpec {
    profile = SpecDefaults.orElse(profile, Profile.DEVELOPMENT);
    meta = SpecDefaults.orElse(meta, new MetaSettings(null, null, null, null, null, null));
    gateway =
        SpecDefaults.orElse(
            gateway, new GatewaySettings(null, null, null, null, null, null, null, null, null));
    web = SpecDefaults.orElse(web, new WebSettings(null, null, null, null, null, null, null));
    auth = SpecDefaults.orElse(auth, new Auth(null, null, null));
    teams = SpecDefaults.copyOf(teams);
    repositories = SpecDefaults.copyOf(repositories);
    deletionPolicy = SpecDefaults.orElse(deletionPolicy, DeletionPolicy.RETAIN);
  }

  /** Returns the cache's back end, which is the object store if {@code cache} is omitted. */
  public CacheSettings.Backend cacheBackend() {
    return cache == null ? CacheSettings.Backend.OBJECT_STORE : cache.backend();
  }

  /** Finds the entry of a Kubernetes namespace in {@code teams}. */
  public Optional<Team> findTeam(String namespace) {
    return teams.stream().filter(team -> team.namespace().equals(namespace)).findFirst();
  }

  /** Returns whether all pods are to be stopped. */
  public boolean hibernates() {
    return Boolean.TRUE.equals(hibernate);
  }
}
