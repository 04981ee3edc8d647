package dev.weir.operator.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WarehouseValidationTest {

  private static Warehouse warehouse(String name, String spec) {
    return Serialization.unmarshal(
        "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: "
            + name
            + "}\nspec: "
            + spec,
        Warehouse.class);
  }

  @Test
  void shouldListAllMissingProductionRequirementsWithExamples() {
    List<String> problems =
        WarehouseValidation.problems(warehouse("lake", "{profile: Production}"));

    assertThat(problems)
        .extracting(problem -> problem.substring(0, problem.indexOf(": ")))
        .containsExactly("spec.storage", "spec.meta.replicas", "spec.database", "spec.redis");
    assertThat(problems).allMatch(problem -> problem.contains("for example: "));
  }

  @Test
  void shouldRejectSinglePodManagedServicesInProduction() {
    List<String> problems =
        WarehouseValidation.problems(
            warehouse(
                "lake",
                """
                {profile: Production, meta: {replicas: 3},
                 storage: {managed: {replicas: 4}},
                 database: {managed: {}}, redis: {managed: {}}}\
                """));

    assertThat(problems)
        .extracting(problem -> problem.substring(0, problem.indexOf(": ")))
        .containsExactly("spec.database.managed", "spec.redis.managed");
  }

  @Test
  void shouldAcceptTheExamples() {
    for (String name : List.of("development", "production", "managed")) {
      assertThat(WarehouseValidation.problems(GoldenYaml.in("warehouse", name, Warehouse.class)))
          .as(name)
          .isEmpty();
    }
  }

  @Test
  void shouldRejectNamesThatAreInvalidForServices() {
    for (String name : List.of("9lives", "a.b", "a".repeat(41))) {
      assertThat(WarehouseValidation.problems(warehouse(name, "{}")))
          .singleElement()
          .asString()
          .startsWith("metadata.name:");
    }
    assertThat(WarehouseValidation.problems(warehouse("a".repeat(40), "{}"))).isEmpty();
  }

  @Test
  void shouldAcceptOnlyMySqlUrlsThatTheDriverHonors() {
    Function<String, List<String>> problems =
        url ->
            WarehouseValidation.problems(
                warehouse("a", "{database: {external: {url: '" + url + "'}}}"));

    assertThat(problems.apply("jdbc:mysql://db/weir")).isEmpty();
    assertThat(problems.apply("jdbc:mariadb://[fd00::1]:3307/weir?sslMode=disable")).isEmpty();
    for (String url :
        List.of("jdbc:mysql://db", "jdbc:mysql://a,b/weir", "jdbc:mariadb:sequential://a/weir")) {
      assertThat(problems.apply(url))
          .singleElement()
          .asString()
          .contains("one server and a database");
    }
    assertThat(problems.apply("jdbc:mysql://db/weir?password=hidden&requireSSL=true"))
        .singleElement()
        .asString()
        .startsWith("spec.database.external.url:")
        .contains("'requireSSL'", "sslMode")
        .doesNotContain("hidden");
  }

  @Test
  void shouldRejectAnUnsupportedDatabaseUrl() {
    for (String url : List.of("jdbc:h2:mem:x", "jdbc:sqlserver://db")) {
      assertThat(
              WarehouseValidation.problems(
                  warehouse("a", "{database: {external: {url: '" + url + "'}}}")))
          .singleElement()
          .asString()
          .startsWith("spec.database.external.url:")
          .contains("jdbc:postgresql:");
    }
  }

  @Test
  void shouldRejectANonRedisUrl() {
    for (String url : List.of("redis.analytics:6379", "http://redis", "redis://r/many")) {
      assertThat(
              WarehouseValidation.problems(
                  warehouse("a", "{redis: {external: {url: '" + url + "'}}}")))
          .singleElement()
          .asString()
          .startsWith("spec.redis.external.url:");
    }
  }

  @Test
  void shouldRejectANonOpenSearchUrl() {
    for (String url : List.of("opensearch.analytics:9200", "redis://search", "https://")) {
      assertThat(
              WarehouseValidation.problems(
                  warehouse("a", "{search: {external: {url: '" + url + "'}}}")))
          .singleElement()
          .asString()
          .startsWith("spec.search.external.url:");
    }
  }
}
