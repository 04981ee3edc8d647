package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.BackupLocationLock;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Deviations;
import dev.weir.storage.s3.TestingS3Deviations.Deviation;
import dev.weir.storage.s3.TestingS3Server;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the lock of a backup location on stores that deviate from Amazon S3. */
class BackupLockIT {
  @ParameterizedTest
  @EnumSource(names = {"IGNORES_CONDITIONS", "REFUSES_QUOTED_ETAG"})
  void shouldTakeOverAnAbandonedLock(Deviation deviation) throws Exception {
    try (TestingS3Server server = TestingS3Server.start();
        TestingS3Deviations proxy = new TestingS3Deviations(server, deviation);
        ObjectStore store =
            S3ObjectStore.open(proxy.createBucket("backups"), TestingS3Server.ENVIRONMENT)) {
      BackupLocation location = new BackupLocation(store);
      store.put("lock", "killed\nowner".getBytes(StandardCharsets.UTF_8), PutCondition.NONE);
      try (BackupLocationLock _ = BackupLocationLock.acquire(location, "owner")) {
        assertThatThrownBy(() -> BackupLocationLock.acquire(location, "other"))
            .hasMessageStartingWith("Another backup is running");
      }
      assertThat(store.head("lock")).isEmpty();
    }
  }

  /** The second store behaves like Google Cloud Storage. */
  @ParameterizedTest
  @EnumSource(names = {"IGNORES_IF_MATCH", "HAS_GENERATIONS"})
  void shouldAdmitOneOfSeveralBackupsThatStartTogether(Deviation deviation) throws Exception {
    try (TestingS3Server server = TestingS3Server.start();
        TestingS3Deviations proxy =
            new TestingS3Deviations(server, Deviation.IGNORES_CONDITIONS, deviation);
        ObjectStore store =
            S3ObjectStore.open(proxy.createBucket("backups"), TestingS3Server.ENVIRONMENT);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      BackupLocation location = new BackupLocation(store);

      List<Future<BackupLocationLock>> attempts =
          threads.invokeAll(
              Stream.of("a", "b", "c")
                  .<Callable<BackupLocationLock>>map(
                      owner -> () -> BackupLocationLock.acquire(location, owner))
                  .toList());

      assertThat(attempts).filteredOn(each -> each.state() == Future.State.SUCCESS).hasSize(1);
      for (Future<BackupLocationLock> attempt : attempts) {
        if (attempt.state() == Future.State.SUCCESS) {
          attempt.get().close();
        } else {
          assertThat(attempt.exceptionNow()).hasMessageStartingWith("Another backup is running");
        }
      }
      assertThat(store.list("", "", 9)).isEmpty();
    }
  }

  @Test
  void shouldNotMistakeTheUrlOfAnotherStoreForADirectory() {
    assertThatThrownBy(() -> BackupLocation.open("abfss://backups/lake", Map.of(), true))
        .hasMessageContaining("not s3://BUCKET/PREFIX");
  }
}
