package dev.weir.engine.cache.file;

import static dev.weir.engine.cache.file.TestingFiles.reads;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.engine.v1.Neighbour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.DataFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests two caches of one store, where the second can read from the first. */
@Timeout(60)
class PeerCachesIT {
  private static final Neighbour FIRST = Neighbour.newBuilder().setHost("first").build();

  @TempDir Path root;
  private TestingGatedStore store;
  private FileCache first;
  private FileCache second;

  @BeforeEach
  void open() throws IOException {
    store = new TestingGatedStore(root.resolve("store"));
    first = TestingFiles.cache(store, root.resolve("first"), 1_000, 2);
    second =
        TestingFiles.cache(
            store, root.resolve("second"), 1_000, 2, (peer, desired) -> first.read(desired));
  }

  @AfterEach
  void close() {
    first.close();
    second.close();
    store.close();
  }

  private static void fetch(FileCache cache, DataFile file) {
    cache.lease(reads(file), Instant.now().plusSeconds(30), FIRST).close();
  }

  private String content(DataFile file) throws IOException {
    return Files.readString(Path.of(second.pathOf(file.location())));
  }

  @Test
  void shouldReadFromAPeerThatHasTheFile() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 50);
    fetch(first, a);
    store.delete(List.of("a.parquet"));

    fetch(second, a);

    assertThat(content(a)).isEqualTo("a".repeat(50));
    assertThat(store.reads()).isEqualTo(1);
  }

  @Test
  void shouldFallBackToTheStoreWhenThePeerLacksTheFile() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 50);

    fetch(second, a);

    assertThat(content(a)).isEqualTo("a".repeat(50));
    assertThat(store.reads()).isEqualTo(1);
  }

  @Test
  void shouldNotUseCorruptDataFromAPeer() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 50);
    fetch(first, a);
    Files.writeString(Path.of(first.pathOf(a.location())), "a".repeat(49) + "b");

    fetch(second, a);

    assertThat(content(a)).isEqualTo("a".repeat(50));
    assertThat(store.reads()).isEqualTo(2);
  }

  @Test
  void shouldRarelyUseAPeerThatIsSlowerThanTheStore() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    try (FileCache patient =
        TestingFiles.cache(
            store,
            root.resolve("third"),
            1_000,
            1,
            (peer, desired) -> {
              requests.incrementAndGet();
              sleep();
              return null;
            })) {
      for (char name = 'a'; name <= 'k'; name++) {
        fetch(patient, TestingFiles.file(store, name, 10));
      }
    }

    assertThat(requests).hasValue(1);
  }

  /** Makes the peer slower than the store, which is a local directory. */
  private static void sleep() {
    try {
      Thread.sleep(1_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
