package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingSchedule;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * An ordered scenario on one {@link AcceptanceTarget}, through the CLI and the public protocols. A
 * step shows that a feature is wired into the product; corner cases belong in the feature's own
 * tests.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class AcceptanceSuite {
  static final ObjectMapper JSON = new ObjectMapper();

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.out.println(this.target.diagnostics());
        throw failure;
      };

  AcceptanceTarget target;
  AcceptanceRestClient admin;
  Path folder;
  String adminToken;

  /** Starts the Weir installation under test, with its files in {@code folder}. */
  abstract AcceptanceTarget start(Path folder) throws IOException;

  @BeforeAll
  void install(@TempDir Path temporary) throws Exception {
    folder = temporary;
    target = start(folder);
    try {
      target.apply(resource("warehouse.yaml"));
    } catch (WeirException e) {
      throw new AssertionError(target.diagnostics(), e);
    }
    adminToken = cli("token").strip();
    admin = AcceptanceRestClient.at(target.web(), adminToken);
  }

  @AfterAll
  void uninstall() throws IOException {
    if (admin != null) {
      admin.close();
    }
    if (target != null) {
      target.close();
    }
  }

  /** A step without an order would run last, after steps that replace the installation. */
  @Test
  @Order(0)
  void shouldOrderEveryStep() {
    assertThat(AnnotationSupport.findAnnotatedMethods(getClass(), Test.class, TOP_DOWN))
        .allMatch(step -> step.isAnnotationPresent(Order.class));
  }

  /** Runs the CLI and returns its output. */
  String cli(String... arguments) {
    return target.cli().and(arguments).run("run the CLI");
  }

  /** Waits for a job to finish and returns its final status. */
  JsonNode awaitJob(JsonNode submitted) throws Exception {
    String path = "/api/v1/jobs/" + submitted.path("id").asText();
    Eventually.holds(
        () ->
            assertThat(admin.call("GET", path, null).path("state").asText())
                .isNotIn("QUEUED", "RUNNING"));
    return admin.call("GET", path, null);
  }

  /** Copies a resource from {@code suite/} to a file that kubectl and the CLI can read. */
  Path resource(String name) throws IOException {
    Path file = folder.resolve(name);
    try (InputStream content = AcceptanceSuite.class.getResourceAsStream("suite/" + name)) {
      byte[] yaml = Objects.requireNonNull(content, name).readAllBytes();
      Files.writeString(file, TestingSchedule.fill(new String(yaml, StandardCharsets.UTF_8)));
    }
    return file;
  }
}
