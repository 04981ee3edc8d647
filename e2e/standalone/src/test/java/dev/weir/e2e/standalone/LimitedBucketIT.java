package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.storage.s3.TestingS3Deviations;
import dev.weir.storage.s3.TestingS3Deviations.Deviation;
import dev.weir.storage.s3.TestingS3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code weir doctor} with the credentials of a profile, on stores that deviate from S3. */
class LimitedBucketIT {
  @Test
  void shouldNameWhatTheStoreLacksAndItsRegion(@TempDir Path temp) throws Exception {
    try (TestingS3Server server = TestingS3Server.start();
        TestingS3Deviations store = new TestingS3Deviations(server)) {
      StorageConfig.S3 bucket = store.createBucket("lake");
      Path profiles =
          Files.writeString(
              temp.resolve("credentials"),
              "[lake]\naws_access_key_id=a\naws_secret_access_key=s\n");
      RunningWeir weir =
          new RunningWeir(temp.resolve("data"))
              .with(
                  Map.of(
                      "WEIR_STORAGE_ENDPOINT",
                      bucket.endpoint(),
                      "WEIR_STORAGE_BUCKET",
                      bucket.bucket(),
                      "AWS_ACCESS_KEY_ID",
                      "",
                      "AWS_WEB_IDENTITY_TOKEN_FILE",
                      "",
                      "AWS_SHARED_CREDENTIALS_FILE",
                      profiles.toString(),
                      "AWS_PROFILE",
                      "lake"));
      assertThat(weir.run("doctor").out()).contains("has conditional writes and multipart uploads");

      store.set(Deviation.IGNORES_CONDITIONS, Deviation.LACKS_MULTIPART);
      RunningWeir.Outcome limited = weir.run("doctor");
      assertThat(limited.exitCode()).isOne();
      assertThat(limited.out())
          .contains("ignores If-None-Match; the checkpoints of", "lacks multipart uploads");

      store.set(Deviation.IS_IN_IRELAND);
      assertThat(weir.run("doctor").out()).contains("Set WEIR_STORAGE_REGION to eu-west-1.");
    }
  }
}
