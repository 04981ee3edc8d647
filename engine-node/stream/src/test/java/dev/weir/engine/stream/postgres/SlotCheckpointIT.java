package dev.weir.engine.stream.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Deviations;
import dev.weir.storage.s3.TestingS3Deviations.Deviation;
import dev.weir.storage.s3.TestingS3Server;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests checkpoints on a store that ignores the conditions of puts. */
class SlotCheckpointIT {
  private static final String SLOT = "weir_1";
  private static final String KEY = SlotCheckpoint.KEY_PREFIX + SLOT;

  @Test
  void shouldIgnoreTheDelayedPutOfAnEarlierReader() throws Exception {
    try (TestingS3Server server = TestingS3Server.start();
        TestingS3Deviations proxy = new TestingS3Deviations(server, Deviation.IGNORES_CONDITIONS);
        ObjectStore store =
            S3ObjectStore.open(proxy.createBucket("lake"), TestingS3Server.ENVIRONMENT)) {
      write(store, "earlier", 9);
      byte[] delayed = store.readRange(KEY, 0, 4_096);
      write(store, "later", 16);

      store.put(KEY, delayed, PutCondition.NONE);
      assertThat(writer(store)).isEqualTo("later");

      // A reader starts at the slot's position, which can be below the checkpoint's.
      write(store, "restarted", 5);
      assertThat(writer(store)).isEqualTo("restarted");
      assertThat(store.list(KEY, "", 9)).hasSize(2);

      // A gateway of the previous release writes fewer fields, and no copy.
      String released = "{\"server\":\"released\",\"confirmed\":20,\"tables\":{}}";
      store.put(KEY, released.getBytes(StandardCharsets.UTF_8), PutCondition.NONE);
      assertThat(writer(store)).isEqualTo("released");

      // A backup lacks a copy that was replaced after the listing.
      write(store, "upgraded", 21);
      store.delete(List.of(store.list(KEY + ".", "", 9).getFirst().key()));
      assertThat(writer(store)).isEqualTo("upgraded");
      write(store, "restored", 22);

      SlotCheckpoint.load(store, SLOT).delete();
      assertThat(store.list(KEY, "", 9)).isEmpty();
    }
  }

  /** The server's identifier shows which write a checkpoint comes from. */
  private static void write(ObjectStore store, String writer, long confirmed) {
    SlotCheckpoint checkpoint = SlotCheckpoint.load(store, SLOT);
    checkpoint.describe(new ServerIdentity(writer, 1, List.of()), List.of());
    checkpoint.write(confirmed, List.of());
  }

  private static String writer(ObjectStore store) {
    return SlotCheckpoint.load(store, SLOT).server().orElseThrow().systemId();
  }
}
