package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.testing.TestingSchedule;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/** The acceptance step for the Backup resource with a bucket. */
final class BackupResources {
  private static final String BUCKET = "backups";
  private static final String SECRET = "backup-s3";

  private BackupResources() {}

  /** Backs up pods to a second bucket of the managed object store. */
  static void checkOnPods(AcceptanceSuite suite, PodTarget pods) throws Exception {
    String storage = AcceptanceTarget.WAREHOUSE + "-storage";
    pods.kubectl()
        .and("exec", storage + "-0", "-c", "storage", "--", "mkdir", "/data/" + BUCKET)
        .run("create the bucket");
    JsonNode keys = pods.get("secret", storage).path("data");
    pods.kubectl()
        .and("create", "secret", "generic", SECRET)
        .and("--from-literal=accessKey=" + decode(keys.path("access-key-id")))
        .and("--from-literal=secretKey=" + decode(keys.path("secret-access-key")))
        .run("create the Secret");
    try {
      check(suite, "http://" + storage + ":9000");
    } finally {
      pods.kubectl().and("delete", "secret", SECRET).run("delete the Secret");
    }
  }

  private static void check(AcceptanceSuite suite, String endpoint) throws Exception {
    Path file = suite.resource("backup.yaml");
    Files.writeString(file, Files.readString(file).replace("ENDPOINT", endpoint));

    suite.target.apply(file);

    JsonNode status = suite.target.get("backup", "yearly").path("status");
    JsonNode backup = status.path("lastBackup");
    assertThat(backup.path("id").asText())
        .as("%s", status)
        .matches("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z.*");
    assertThat(backup.path("location").asText()).isEqualTo("s3://backups/shop");
    assertThat(backup.path("filesCopied").asInt()).isGreaterThan(5);
    assertThat(backup.path("backupsRetained").asInt()).isEqualTo(1);
    assertThat(status.path("nextRunTime").asText()).isEqualTo(TestingSchedule.NEXT_RUN);
  }

  private static String decode(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asText()), StandardCharsets.UTF_8);
  }
}
