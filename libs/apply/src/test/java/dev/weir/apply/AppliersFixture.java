package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardStatus;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookStatus;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.role.WarehouseRoleStatus;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The appliers, on a recording server that has the warehouse of the flights example. */
abstract class AppliersFixture {
  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  static final Instant LATER = NOW.plusSeconds(60);
  static final String FLIGHTS = "/api/v1/catalog/default/flights";

  final Map<String, WeirResource<?, ?>> resources = new HashMap<>();
  final ResourceLookup lookup =
      new ResourceLookup() {
        @Override
        public Optional<? extends WeirResource<?, ?>> find(
            Kind kind, String namespace, String name) {
          return Optional.ofNullable(resources.get(kind + "/" + name));
        }

        @Override
        public TokenSecrets tokenSecrets() {
          throw new AssertionError("only a ServiceUser reads token Secrets");
        }
      };
  TestingWeirServer server;
  RestClient api;
  ContentAppliers appliers;

  @BeforeEach
  void start() throws IOException {
    server = new TestingWeirServer();
    api = server.api();
    appliers = new ContentAppliers(api, lookup);
    add("flights/warehouse.yaml");
    add("flights/computecluster.yaml");
  }

  @AfterEach
  void stop() {
    api.close();
    server.close();
  }

  List<ParsedResource> add(String example) throws IOException {
    Path file = Path.of("../../examples").resolve(example);
    List<ParsedResource> all = ResourceParser.parse(example, Files.readString(file));
    for (ParsedResource parsed : all) {
      parsed.resource().getMetadata().setGeneration(1L);
      resources.put(
          parsed.kind() + "/" + parsed.resource().getMetadata().getName(), parsed.resource());
    }
    return all;
  }

  static @Nullable Condition condition(ApplyResult applied, String type) {
    return applied.status().conditions().stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .orElse(null);
  }

  static void assertReady(ApplyResult applied, String status, String reason) {
    Condition ready = condition(applied, "Ready");
    assertThat(ready).isNotNull();
    assertThat(ready.status() + " " + ready.reason()).isEqualTo(status + " " + reason);
  }

  static String catalog(long rows, String more) {
    return """
    {"kind":"TABLE","uuid":"u-1","rows":%d,"bytes":9,"files":1,"primaryKey":["id"],"sortOrder":["id ASC"],
     "doc":"One row for each flight that took place.",
     "properties":{"write.target-file-size-bytes":"500000000","weir.row-group-rows":"122880",
      "history.expire.max-snapshot-age-ms":"604800000","history.expire.min-snapshots-to-keep":"10",
      "weir.managed":"resource,0,1,2,3,4,5,6"},
     "columns":[
      {"id":1,"name":"id","type":"BIGINT","nullable":false,
       "doc":"Number of the flight, from 1, in order of time."},
      {"id":2,"name":"date","type":"TIMESTAMP","nullable":true,
       "doc":"Departure, local time of the origin."},
      {"id":3,"name":"delay","type":"BIGINT","nullable":true,
       "doc":"Minutes that the flight arrived late; negative when it was early."},
      {"id":4,"name":"distance","type":"BIGINT","nullable":true,
       "doc":"Miles between origin and destination."},
      {"id":5,"name":"origin","type":"VARCHAR","nullable":true,
       "doc":"IATA code of the airport of departure."},
      {"id":6,"name":"destination","type":"VARCHAR","nullable":true,
       "doc":"IATA code of the airport of arrival."}%s]}
    """
        .formatted(rows, more);
  }

  static void setStatus(WeirResource<?, ?> resource, ApplyResult applied) {
    switch (resource) {
      case Dashboard dashboard -> dashboard.setStatus((DashboardStatus) applied.status());
      case Notebook notebook -> notebook.setStatus((NotebookStatus) applied.status());
      case WarehouseRole role -> role.setStatus((WarehouseRoleStatus) applied.status());
      default -> throw new AssertionError(resource.label());
    }
  }
}
