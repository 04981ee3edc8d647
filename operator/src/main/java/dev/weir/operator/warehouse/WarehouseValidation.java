package dev.weir.operator.warehouse;

import dev.weir.contracts.config.MySqlUrl;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.validation.ContentRules;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.Profile;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.operator.warehouse.desired.TracingPodSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates the parts of a Warehouse spec that the CRD schema does not. Reports all problems at
 * once, each with an example. Has no side effects.
 */
public final class WarehouseValidation {
  /**
   * The maximum length of a Warehouse name. It leaves room for the suffixes of derived object
   * names, which are limited to 63 characters.
   */
  private static final int NAME_MAX = 40;

  private static final Pattern NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
  private static final Pattern POSTGRES_URL = Pattern.compile("jdbc:postgresql://.+");

  private WarehouseValidation() {}

  public static List<String> problems(Warehouse warehouse) {
    List<String> problems = new ArrayList<>();
    String name = warehouse.getMetadata().getName();
    if (name.length() > NAME_MAX || !NAME.matcher(name).matches()) {
      problems.add(
          "metadata.name: \""
              + name
              + "\" is not a valid prefix for Service names; use a letter, then up to "
              + (NAME_MAX - 1)
              + " letters, digits and dashes, for example: lake");
    }
    WarehouseSpec spec = warehouse.getSpec();
    ExternalService database = spec.database() == null ? null : spec.database().external();
    if (database != null) {
      findUrlProblem(database.url())
          .ifPresent(problem -> problems.add("spec.database.external.url: " + problem));
    }
    ExternalService redis = spec.redis() == null ? null : spec.redis().external();
    checkRedisUrl(problems, "spec.redis.external.url", redis);
    checkRedisUrl(
        problems, "spec.cache.redis.url", spec.cache() == null ? null : spec.cache().redis());
    ExternalService search = spec.search() == null ? null : spec.search().external();
    if (search != null && !isParseable(() -> SearchConfig.parse(search.url()))) {
      problems.add(
          "spec.search.external.url: not an OpenSearch URL; for example: "
              + "https://opensearch.analytics:9200");
    }
    if (spec.storage() != null) {
      spec.storage()
          .external()
          .flatMap(bucket -> bucket.findProblem("spec.storage"))
          .ifPresent(problems::add);
    }
    ContentRules.check(warehouse).forEach(problem -> problems.add(problem.text()));
    TracingPodSettings.findProblem(spec).ifPresent(problems::add);
    if (spec.profile() == Profile.PRODUCTION) {
      problems.addAll(missingInProduction(spec));
    }
    return problems;
  }

  private static Optional<String> findUrlProblem(String databaseUrl) {
    if (!MySqlUrl.hasScheme(databaseUrl)) {
      return POSTGRES_URL.matcher(databaseUrl).matches()
          ? Optional.empty()
          : Optional.of(
              "not a JDBC URL of PostgreSQL, MySQL or MariaDB; for example: "
                  + "jdbc:postgresql://postgres.analytics:5432/weir or jdbc:mysql://mysql.analytics:3306/weir");
    }
    try {
      var unused = MySqlUrl.normalize(databaseUrl);
      return Optional.empty();
    } catch (WeirException e) {
      return Optional.of(e.getMessage() + " " + e.hint());
    }
  }

  private static boolean isParseable(Supplier<?> config) {
    try {
      Object unused = config.get();
      return true;
    } catch (WeirException e) {
      return false;
    }
  }

  private static List<String> missingInProduction(WarehouseSpec spec) {
    List<String> missing = new ArrayList<>();
    if (spec.storage() == null) {
      missing.add(
          "spec.storage: profile Production requires explicit table storage; for "
              + "example: {s3: {endpoint: \"https://s3.eu-central-1.amazonaws.com\", region: "
              + "eu-central-1, bucket: lake, secretRef: {name: lake-s3}}}");
    } else if (spec.storage().managed() != null && spec.storage().managed().replicas() < 4) {
      missing.add(
          "spec.storage.managed.replicas: profile Production requires at least 4 pods "
              + "to recover the data of a lost pod; for example: 4");
    }
    if (spec.meta().replicas() < 3) {
      missing.add(
          "spec.meta.replicas: profile Production requires at least 3 members to survive "
              + "the loss of a node; for example: 3");
    }
    addUnlessExternal(
        missing,
        "spec.database",
        spec.database(),
        "{external: {url: \"jdbc:postgresql://postgres.analytics:5432/weir\", secretRef: {name:"
            + " lake-postgres}}}");
    if (spec.database() != null
        && spec.database().external() != null
        && spec.database().external().secretRef() == null) {
      missing.add(
          "spec.database.external.secretRef: profile Production requires database "
              + "credentials; for example: {name: lake-postgres}");
    }
    addUnlessExternal(
        missing,
        "spec.redis",
        spec.redis(),
        "{external: {url: \"rediss://redis.analytics:6379\", secretRef: {name: lake-redis}}}");
    return missing;
  }

  private static void checkRedisUrl(
      List<String> problems, String path, @Nullable ExternalService redis) {
    if (redis != null && !isParseable(() -> RedisConfig.parse(redis.url()))) {
      problems.add(
          path
              + ": not a Redis URL; for example: "
              + "redis://redis.analytics:6379, or rediss://redis.analytics:6379 over TLS, "
              + "redis+sentinel://one:26379,two:26379/mymaster or "
              + "redis+cluster://one:6379,two:6379");
    }
  }

  private static void addUnlessExternal(
      List<String> missing, String path, @Nullable ServiceSettings service, String example) {
    if (service == null) {
      missing.add(
          path + ": profile Production requires an external service; for example: " + example);
    } else if (service.external() == null) {
      missing.add(
          path
              + ".managed: a single managed pod is not reliable enough for profile "
              + "Production; specify an external service, for example: "
              + example);
    }
  }
}
