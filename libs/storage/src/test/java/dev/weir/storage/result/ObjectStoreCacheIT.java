package dev.weir.storage.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.cache.CacheBackend;
import dev.weir.contracts.cache.CacheContractTest;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Server;
import java.time.InstantSource;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ObjectStoreCacheIT extends CacheContractTest {
  private static TestingS3Server server;
  private ObjectStore store;

  @BeforeAll
  static void startServer() throws Exception {
    server = TestingS3Server.start();
  }

  @AfterAll
  static void stopServer() throws Exception {
    server.close();
  }

  @AfterEach
  void closeStore() {
    closeCaches();
    store.close();
  }

  @Override
  protected CacheBackend open(long bytesMax, InstantSource time) throws Exception {
    if (store == null) {
      store =
          S3ObjectStore.open(
              server.createBucket("cache-" + UUID.randomUUID(), "house"),
              TestingS3Server.ENVIRONMENT);
    }
    return ObjectStoreCacheBackend.open(() -> store, bytesMax, time);
  }

  @Test
  void shouldDeleteOldEntriesAndNothingElse() throws Exception {
    cache.put(KEY, bytes(10));
    store.put("results/0123abcd/of-an-earlier-release", bytes(10), PutCondition.NONE);
    store.put("warehouse/data.parquet", bytes(10), PutCondition.NONE);

    advance(CacheBackend.AGE_MAX.plusHours(1));
    var unused = openAnother();

    await(() -> store.list("results/", "", 10).isEmpty());
    assertThat(store.list("warehouse/", "", 10))
        .map(ObjectInfo::key)
        .containsExactly("warehouse/data.parquet");
  }

  @Test
  void shouldRuleOutAnAbsentKeyOnceItHasListedTheStore() throws Exception {
    await(() -> !backend.mayContain(KEY.path()));

    cache.put(KEY, bytes(10));

    assertThat(cache.findIfKnown(KEY)).isPresent();
  }
}
