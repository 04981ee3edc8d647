package dev.weir.apply;

import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.ClusterGrants;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.meta.v1.RepositorySettings;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.cluster.ClusterGrant;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.QueryLimits;
import dev.weir.crds.cluster.TrinoCoordinator;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.GitRepository;
import dev.weir.crds.warehouse.Pricing;
import dev.weir.crds.warehouse.Team;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.security.Oidc;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds the warehouse settings, which the meta service stores, from a Warehouse and its
 * ComputeClusters. Used by the operator and in standalone mode.
 */
public final class WarehouseSettingsFactory {
  /** The warning for a Trino cluster that the Warehouse names as its default cluster. */
  public static final String TRINO_AS_DEFAULT =
      "the Warehouse's spec.defaultComputeClusterRef names this Trino cluster, so streams, maintenance"
          + " and other statements in DuckDB's dialect that name no cluster fail; name a Native cluster there";

  /** The default cluster's name while there is no ComputeCluster. */
  private static final String FALLBACK_CLUSTER = "default";

  /**
   * Upper limits for durations and sizes. The CRD schema accepts numbers of any size, so larger
   * values are clamped.
   */
  private static final BigInteger MILLIS_MAX =
      BigInteger.valueOf(Duration.ofDays(3_650).toMillis());

  private static final BigDecimal BYTES_MAX = BigDecimal.valueOf(1L << 50);

  private static final Pattern DURATION_TERM = Pattern.compile("([0-9]+)([hms])");
  private static final Map<String, Long> UNIT_MILLIS =
      Map.of("h", 3_600_000L, "m", 60_000L, "s", 1_000L);

  private WarehouseSettingsFactory() {}

  /** Builds the settings on Kubernetes, where the operator runs the Trino coordinators. */
  public static WarehouseSettings of(
      @Nullable Warehouse warehouse, Collection<ComputeCluster> clusters) {
    return of(
        warehouse,
        clusters,
        TrinoCoordinator::url,
        WarehouseSettingsFactory::mountedRepositorySecret);
  }

  /**
   * Builds the settings in standalone mode, where a Trino cluster specifies its coordinator.
   *
   * @param warehouse null if no Warehouse was applied
   */
  public static WarehouseSettings standalone(
      @Nullable Warehouse warehouse, Collection<ComputeCluster> clusters) {
    return of(
        warehouse,
        clusters,
        cluster ->
            Objects.requireNonNullElse(cluster.getSpec().trinoOrDefault().url(), "")
                .replaceFirst("/$", ""),
        ObjectRef::name);
  }

  /**
   * Returns the directory of a repository's Secret in a web pod. No Secret can have this name, so a
   * report cannot reference it.
   */
  public static String mountedRepositorySecret(ObjectRef secret) {
    return "_git-" + Sha256.hex(secret.name(), 8);
  }

  private static WarehouseSettings of(
      @Nullable Warehouse warehouse,
      Collection<ComputeCluster> clusters,
      Function<ComputeCluster, String> trinoUrl,
      Function<ObjectRef, String> secretName) {
    WarehouseSettings.Builder settings =
        WarehouseSettings.newBuilder().setDefaultCluster(defaultCluster(warehouse, clusters));
    clusters.stream()
        .filter(cluster -> cluster.getMetadata().getDeletionTimestamp() == null)
        .map(cluster -> definition(cluster, trinoUrl))
        .sorted(Comparator.comparing(ClusterDefinition::getName))
        .forEach(settings::addClusters);
    if (warehouse != null) {
      settings
          .setResultCacheBytesMax(warehouse.getSpec().gateway().resultCacheBytesMax())
          .setTransactionIdleTimeoutMillis(
              millis(warehouse.getSpec().gateway().transactionIdleTimeout()))
          .setTemporaryTableIdleTimeoutMillis(
              millis(warehouse.getSpec().gateway().temporaryTableIdleTimeout()))
          .setMcpAllowWrites(warehouse.getSpec().web().allowsMcpWrites())
          .setSessionLifetimeMillis(millis(warehouse.getSpec().auth().sessionLifetime()));
      settings.addAllTeams(teams(warehouse));
      Oidc oidc = warehouse.getSpec().auth().oidc();
      if (oidc != null) {
        settings.setOidc(oidc(oidc));
      }
      for (GitRepository repository : warehouse.getSpec().repositories()) {
        settings.addRepositories(repository(warehouse, repository, secretName));
      }
      Pricing pricing = warehouse.getSpec().pricing();
      if (pricing != null) {
        settings.getPricingBuilder().setCpuHour(pricing.cpuHour()).setCurrency(pricing.currency());
      }
      if (warehouse.getSpec().calendar() != null) {
        EffectiveCalendar calendar = EffectiveCalendar.DEFAULT.with(warehouse.getSpec().calendar());
        settings
            .getCalendarBuilder()
            .setTimeZone(calendar.timeZone())
            .setWeekStart(calendar.weekStart().name())
            .setFiscalYearStartMonth(calendar.fiscalYearStartMonth());
      }
    }
    return settings.build();
  }

  /**
   * Returns the cluster for statements that specify none: the Warehouse's default cluster, or else
   * the oldest native cluster, so that adding a cluster does not change the default.
   */
  private static String defaultCluster(
      @Nullable Warehouse warehouse, Collection<ComputeCluster> clusters) {
    ObjectRef named = warehouse == null ? null : warehouse.getSpec().defaultComputeClusterRef();
    if (named != null) {
      return named.name();
    }
    return clusters.stream()
        .filter(cluster -> !cluster.getSpec().runsTrino())
        .map(ComputeCluster::getMetadata)
        .filter(metadata -> metadata.getDeletionTimestamp() == null)
        .min(
            Comparator.comparing(
                    (ObjectMeta metadata) ->
                        Objects.requireNonNullElse(metadata.getCreationTimestamp(), ""))
                .thenComparing(ObjectMeta::getName))
        .map(ObjectMeta::getName)
        .orElse(FALLBACK_CLUSTER);
  }

  /** Builds the settings of the Warehouse's teams. */
  public static List<TeamDefinition> teams(Warehouse warehouse) {
    return warehouse.getSpec().teams().stream().map(team -> team(team, warehouse)).toList();
  }

  private static TeamDefinition team(Team team, Warehouse warehouse) {
    return TeamDefinition.newBuilder()
        .setNamespace(team.namespace())
        .setRole(team.role())
        .addAllKinds(
            team.kinds().stream()
                .map(kind -> ManagedKind.valueOf(kind.name()).resourceKind())
                .toList())
        .setOwn(team.namespace().equals(warehouse.namespaceOrDefault()))
        .build();
  }

  private static RepositorySettings repository(
      Warehouse warehouse, GitRepository repository, Function<ObjectRef, String> secretName) {
    return RepositorySettings.newBuilder()
        .setNamespace(
            Objects.requireNonNullElse(repository.namespace(), warehouse.namespaceOrDefault()))
        .setUrl(repository.url())
        .setBranch(repository.branch())
        .setPath(Objects.requireNonNullElse(repository.path(), ""))
        .setSecret(repository.secretRef() == null ? "" : secretName.apply(repository.secretRef()))
        .addAllRoles(repository.roles())
        .build();
  }

  private static OidcSettings oidc(Oidc oidc) {
    OidcSettings.Builder settings =
        OidcSettings.newBuilder()
            .setIssuerUrl(oidc.issuerUrl())
            .setClientId(oidc.clientId())
            .setClientSecret(secretKey(oidc.clientSecretRef()))
            .addAllScopes(oidc.scopes())
            .setRolesClaim(oidc.rolesClaim())
            .putAllAttributeClaims(oidc.attributeClaims())
            .setUsernameClaim(Objects.requireNonNullElse(oidc.usernameClaim(), ""))
            .setSubjectClaim(Objects.requireNonNullElse(oidc.subjectClaim(), ""))
            .setAcceptIdTokens(Boolean.TRUE.equals(oidc.acceptIdTokens()))
            .addAllAdminGroups(oidc.adminGroups())
            .addAllAudiences(oidc.audiences())
            .setRolesLifetimeMillis(millis(Objects.requireNonNullElse(oidc.rolesLifetime(), "")));
    if (oidc.caSecretRef() != null) {
      settings.setCa(secretKey(oidc.caSecretRef()));
    }
    return settings.build();
  }

  private static OidcSettings.SecretKey secretKey(SecretKeyRef ref) {
    return OidcSettings.SecretKey.newBuilder().setName(ref.name()).setKey(ref.key()).build();
  }

  private static ClusterDefinition definition(
      ComputeCluster cluster, Function<ComputeCluster, String> trinoUrl) {
    QueryLimits limits = cluster.getSpec().limits();
    ClusterDefinition.Builder definition =
        ClusterDefinition.newBuilder()
            .setName(cluster.getMetadata().getName())
            .setQueueMax(limits.queueMax())
            .setConcurrentQueriesMax(limits.concurrentQueriesMax())
            .setStatementTimeoutMillis(millis(limits.statementTimeout()));
    if (limits.resultRowsMax() != null) {
      definition.setResultRowsMax(limits.resultRowsMax());
    }
    if (limits.memory() != null) {
      definition.setMemoryBytes(bytes(limits.memory()));
    }
    if (limits.spill() != null) {
      definition.setSpillBytes(bytes(limits.spill()));
    }
    if (cluster.getSpec().runsTrino()) {
      definition.setTrino(TrinoCluster.newBuilder().setUrl(trinoUrl.apply(cluster)));
    }
    if (cluster.getSpec().grants() != null) {
      definition.setGrants(unboundGrants(cluster.getSpec().grants()));
    }
    return definition.build();
  }

  private static ClusterGrants unboundGrants(List<ClusterGrant> grants) {
    ClusterGrants.Builder names = ClusterGrants.newBuilder();
    for (ClusterGrant grant : grants) {
      if (grant.user() != null) {
        names.putUsers(grant.user(), "");
      }
      if (grant.role() != null) {
        names.putRoles(grant.role(), "");
      }
    }
    return names.build();
  }

  /** Converts a duration that has passed schema validation, such as {@code 1h30m}. */
  public static long millis(String duration) {
    return DURATION_TERM
        .matcher(duration)
        .results()
        .map(
            term ->
                new BigInteger(term.group(1))
                    .multiply(BigInteger.valueOf(UNIT_MILLIS.get(term.group(2)))))
        .reduce(BigInteger.ZERO, BigInteger::add)
        .min(MILLIS_MAX)
        .longValueExact();
  }

  private static long bytes(String quantity) {
    return Quantity.getAmountInBytes(new Quantity(quantity)).min(BYTES_MAX).longValue();
  }
}
