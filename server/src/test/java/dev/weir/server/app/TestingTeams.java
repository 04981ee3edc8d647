package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.RestClient;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.caller.TeamToken;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** A Warehouse with two teams, each of which has a role and a SQL namespace of its own name. */
final class TestingTeams implements AutoCloseable {
  /** Sorts before {@code default}, so that its Warehouse configures the process. */
  static final String PLATFORM = "central";

  final String red;
  final String blue;
  private final TestingApi admin;
  private final Path source;
  private final LinkedHashSet<String> applied = new LinkedHashSet<>();

  /**
   * @param source the file from which the resources claim to come
   */
  TestingTeams(TestingApi admin, String prefix, Path source) {
    this.admin = admin;
    this.source = source;
    this.red = prefix + "red";
    this.blue = prefix + "blue";
    for (String team : List.of(red, blue)) {
      admin.succeed("CREATE NAMESPACE " + team);
      admin.succeed("CREATE ROLE " + team);
      admin.succeed("GRANT ALL ON NAMESPACE " + team + " TO ROLE " + team);
    }
    list(entry(red, red), entry(blue, blue));
  }

  static String entry(String namespace, String role) {
    return "{namespace: " + namespace + ", role: " + role + "}";
  }

  /** Replaces the Warehouse's teams. */
  void list(String... entries) {
    send(PLATFORM, "Warehouse", "main", "", "profile: Development, teams: " + List.of(entries));
    await(PLATFORM, "Warehouse", "main", "served by this process");
  }

  void applyCluster(String name, String spec) {
    send(PLATFORM, "ComputeCluster", name, "", "warehouseRef: {name: main}, " + spec);
    await(PLATFORM, "ComputeCluster", name, "AsSpecified");
  }

  /** Applies a resource and returns the response, once its Ready condition contains a string. */
  String apply(String namespace, String kind, String name, String spec, String expected) {
    return applyAnnotated(namespace, kind, name, "", spec, expected);
  }

  String applyAnnotated(
      String namespace,
      String kind,
      String name,
      String annotations,
      String spec,
      String expected) {
    String response =
        send(
            namespace,
            kind,
            name,
            annotations,
            "warehouseRef: {name: main, namespace: " + PLATFORM + "}, " + spec);
    await(namespace, kind, name, expected);
    return response;
  }

  /** Saves a user's own object in the first team's namespace. */
  HttpResponse<String> save(TestingApi user, String kind, String name, String spec) {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: %s}\nspec: {warehouseRef: {name: main}, %s}"
            .formatted(kind, name, red, spec);
    JsonNode json = ResourceWriter.toTree(ResourceParser.parse("test", yaml).getFirst().resource());
    return TestingApi.send(
        user.request("/api/v1/" + kind.toLowerCase(Locale.ROOT) + "s/" + red + "~" + name)
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(json.toString())));
  }

  void await(String namespace, String kind, String name, String expected) {
    String path = path(namespace, kind, name);
    try {
      TestingAccess.await(expected, () -> loadReady(path).contains(expected));
    } catch (AssertionError timeout) {
      assertThat(loadReady(path)).as(path).contains(expected);
    }
  }

  String delete(String namespace, String kind, String name) {
    return TestingAccess.ok(admin.delete(path(namespace, kind, name))).toString();
  }

  /** Returns the client with which a reconciler acts as the team. */
  TestingApi as(String namespace) {
    return new TestingApi(
        admin.base(), new TeamToken(namespace, Objects.requireNonNull(admin.token())).format());
  }

  /** Sends a report and returns the finished job. */
  JsonNode runReport(String namespace, String name) {
    String job =
        "/api/v1/jobs/"
            + TestingAccess.ok(
                    admin.post("/api/v1/reports/" + namespace + "~" + name + "/run", "{}"))
                .path("id")
                .asText();
    TestingAccess.await(
        job,
        () -> TestingAccess.ok(admin.get(job)).path("state").asText().matches("SUCCEEDED|FAILED"));
    return TestingAccess.ok(admin.get(job));
  }

  private String loadReady(String path) {
    JsonNode resource = TestingAccess.ok(admin.get(path));
    return resource
        .at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals("Ready"))
        .filter(
            ready -> ready.path("observedGeneration").equals(resource.at("/metadata/generation")))
        .map(JsonNode::toString)
        .findFirst()
        .orElse("");
  }

  private String send(String namespace, String kind, String name, String annotations, String spec) {
    applied.add(path(namespace, kind, name));
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: %s, annotations: {%s}}\nspec: {%s}"
            .formatted(kind, name, namespace, annotations, spec);
    return TestingAccess.ok(
            TestingApi.send(
                admin
                    .request("/api/v1/resources?source=" + RestClient.encode(source.toString()))
                    .header("Content-Type", "application/yaml")
                    .PUT(BodyPublishers.ofString(yaml))))
        .toString();
  }

  private static String path(String namespace, String kind, String name) {
    return "/api/v1/resources/" + kind + "/" + name + "?namespace=" + namespace;
  }

  @Override
  public void close() {
    applied.reversed().forEach(admin::delete);
  }
}
