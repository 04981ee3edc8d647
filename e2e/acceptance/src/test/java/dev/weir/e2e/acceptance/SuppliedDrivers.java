package dev.weir.e2e.acceptance;

import static dev.weir.contracts.testing.TestingLogicalPostgres.PASSWORD;
import static dev.weir.contracts.testing.TestingLogicalPostgres.USER;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The acceptance step for connections of type Jdbc. PostgreSQL's driver is the supplied one. */
final class SuppliedDrivers {
  private static final String DRIVER = "org.postgresql.Driver";
  private static final String RULES = "url-prefix=jdbc:postgresql://";
  private static final String PATH = "/api/v1/connections/erp";
  private static final String INSTALL_IN_POD =
      """
      set -e
      busybox mkdir -p /var/lib/weir/drivers
      cd /var/lib/weir/drivers
      busybox cp /opt/weir/app/lib/main/org.postgresql.postgresql-*.jar .
      echo %s > %s.properties"""
          .formatted(RULES, DRIVER);

  private SuppliedDrivers() {}

  /** Reads a table of the foreign PostgreSQL server. Compute nodes must be running. */
  static void query(AcceptanceSuite suite) throws Exception {
    ForeignSystems foreign = suite.target.foreignSystems();
    foreign.runInPostgres("CREATE TABLE items AS SELECT 7 AS id");
    String request =
        """
        {"settings": {"type": "Jdbc", "jdbcUrl": "jdbc:postgresql://%s:%d/postgres",
         "driverClass": "%s", "requireTls": false}, "username": "%s", "password": "%s"}"""
            .formatted(foreign.host(), foreign.postgres().remote(), DRIVER, USER, PASSWORD);
    assertThat(suite.admin.send("PUT", PATH, request).body())
        .asString(StandardCharsets.UTF_8)
        .contains("is not installed");

    if (suite.target instanceof PodTarget pods) {
      installInPods(pods);
    } else {
      install(suite.folder.resolve("home/.weir/drivers"));
    }
    suite.admin.call("PUT", PATH, request);

    assertThat(suite.admin.sql("FROM erp.public.items WHERE id > 0")).hasToString("[[7]]");
    assertThat(suite.admin.call("GET", "/api/v1/connections", null).findValuesAsText("driverClass"))
        .contains(DRIVER);
    suite.admin.call("DELETE", PATH, null);
  }

  private static void install(Path drivers) throws Exception {
    Path jar =
        Path.of(Class.forName(DRIVER).getProtectionDomain().getCodeSource().getLocation().toURI());
    Files.copy(jar, Files.createDirectories(drivers).resolve("driver.jar"));
    Files.writeString(drivers.resolve(DRIVER + ".properties"), RULES);
  }

  /** Copies the files into the running pods, because a pod template would restart them. */
  private static void installInPods(PodTarget pods) {
    for (String component : List.of("gateway", "compute")) {
      for (Pod pod : pods.pods(component)) {
        if (Readiness.isPodReady(pod) && !pod.isMarkedForDeletion()) {
          pods.kubectl()
              .and("exec", pod.getMetadata().getName(), "--", "sh", "-c", INSTALL_IN_POD)
              .run("install a JDBC driver in " + pod.getMetadata().getName());
        }
      }
    }
  }
}
