package dev.weir.engine.cache.file;

import static dev.weir.engine.cache.file.TestingFiles.reads;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.SharedDisk;
import dev.weir.engine.execution.scan.DataFileLocator.Lease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FileCacheIT {
  @TempDir Path root;
  private TestingGatedStore store;
  private FileCache cache;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeEach
  void open() throws IOException {
    store = new TestingGatedStore(root.resolve("store"));
    cache = TestingFiles.cache(store, root, 100, 2);
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    cache.close();
    store.close();
  }

  private static Instant soon() {
    return Instant.now().plusSeconds(30);
  }

  private static void assertFails(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).as(e.toString()).isEqualTo(code));
  }

  private String content(DataFile file) throws IOException {
    return Files.readString(Path.of(cache.pathOf(file.location())));
  }

  @Test
  void shouldShareOneFetchAmongConcurrentRequests() throws Exception {
    DataFile file = TestingFiles.file(store, 'a', 50);
    store.gate(true);
    List<Future<Lease>> leases = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      leases.add(threads.submit(() -> cache.lease(reads(file, file), soon())));
    }
    store.awaitReads(1);

    // No lease is granted until the file is complete.
    assertThat(leases).noneMatch(Future::isDone);
    store.letThrough(1);

    for (Future<Lease> lease : leases) {
      lease.get().close();
    }
    assertThat(store.reads()).isEqualTo(1);
    assertThat(content(file)).isEqualTo("a".repeat(50));
    assertThat(cache.startsWithFile(cache.pathOf(file.location()) + ", /x", file.location()))
        .isTrue();
  }

  @Test
  void shouldLimitConcurrentFetches() throws Exception {
    DataFile[] files = new DataFile[6];
    for (int i = 0; i < files.length; i++) {
      files[i] = TestingFiles.file(store, (char) ('a' + i), 15);
    }
    store.gate(true);
    Future<Lease> lease = threads.submit(() -> cache.lease(reads(files), soon()));
    store.awaitReads(2);
    store.letThrough(files.length);

    lease.get().close();
    assertThat(store.concurrentReadsMax()).isEqualTo(2);
    assertThat(TestingFiles.cachedFileNames(root))
        .hasSize(6)
        .allMatch(name -> name.endsWith(".parquet"));
  }

  @Test
  void shouldEvictTheOldestIdleFileAndRefetchIt() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 40);
    DataFile b = TestingFiles.file(store, 'b', 40);
    DataFile c = TestingFiles.file(store, 'c', 40);
    Lease usesA = cache.lease(reads(a), soon());
    cache.lease(reads(b), soon()).close();

    cache.lease(reads(c), soon()).close();

    assertThat(Path.of(cache.pathOf(b.location()))).doesNotExist();
    assertThat(content(a)).isEqualTo("a".repeat(40));
    assertThat(cache.bytes()).isEqualTo(80);
    usesA.close();
    cache.lease(reads(b), soon()).close();
    assertThat(content(b)).isEqualTo("b".repeat(40));
    assertThat(Path.of(cache.pathOf(a.location()))).doesNotExist();
    assertThat(store.reads()).isEqualTo(4);
  }

  @Test
  void shouldRejectARequestLargerThanTheCache() {
    DataFile a = TestingFiles.file(store, 'a', 60);
    DataFile b = TestingFiles.file(store, 'b', 60);

    assertThatThrownBy(() -> cache.lease(reads(a, b), soon()))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.DISK_FULL);
              assertThat(e.getMessage()).contains("120").contains("100");
              assertThat(e.hint()).contains("larger cache");
            });
    assertThat(store.reads()).isZero();
  }

  @Test
  void shouldAdaptItsLimitToFreeDiskSpace() throws Exception {
    cache.close();
    DataFile a = TestingFiles.file(store, 'a', 40);
    DataFile b = TestingFiles.file(store, 'b', 40);
    AtomicLong free = new AtomicLong(1_000);
    cache = TestingFiles.cache(store, root, 100, new SharedDisk(free::get, 200));
    cache.lease(reads(a), soon()).close();
    cache.lease(reads(b), soon()).close();

    free.set(190);
    cache.fitDisk();

    assertThat(cache.bytes()).isEqualTo(40);
    assertThat(TestingFiles.cachedFileNames(root)).hasSize(1);
    assertThatThrownBy(() -> cache.lease(reads(a, b), soon())).hasMessageContaining("nearly full");
    cache.lease(reads(b), soon()).close();

    free.set(1_000);
    cache.fitDisk();

    cache.lease(reads(a, b), soon()).close();
    assertThat(cache.bytes()).isEqualTo(80);
  }

  @Test
  void shouldWaitForSpaceHeldByOtherLeases() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 60);
    DataFile b = TestingFiles.file(store, 'b', 60);
    Lease usesA = cache.lease(reads(a), soon());
    assertFails(
        ErrorCode.DEADLINE_EXCEEDED, () -> cache.lease(reads(b), Instant.now().plusMillis(20)));
    Future<Lease> usesB = threads.submit(() -> cache.lease(reads(b), soon()));

    assertThat(content(a)).isEqualTo("a".repeat(60));
    usesA.close();

    usesB.get().close();
    assertThat(content(b)).isEqualTo("b".repeat(60));
  }

  @Test
  void shouldStopAFetchWithoutWaiters() throws Exception {
    DataFile file = TestingFiles.file(store, 'a', 60);
    store.gate(true);
    FutureTask<Boolean> stopped =
        new FutureTask<>(
            () -> {
              assertFails(ErrorCode.CANCELLED, () -> cache.lease(reads(file), soon()));
              return Thread.currentThread().isInterrupted();
            });
    Thread waiter = Thread.ofPlatform().start(stopped);
    store.awaitReads(1);
    waiter.interrupt();
    assertThat(stopped.get()).isTrue();
    store.letThrough(1);

    // The cancelled fetch's cache space is freed, and the next request fetches the file again.
    cache.lease(reads(TestingFiles.named(store, 'a', 60)), openGate()).close();
    assertThat(content(file)).isEqualTo("a".repeat(60));
    assertThat(store.reads()).isEqualTo(2);
    assertThat(cache.bytes()).isEqualTo(60);
  }

  private Instant openGate() {
    store.gate(false);
    return soon();
  }

  @Test
  void shouldReportAnInvalidFileAndNotCacheIt() {
    TestingFiles.file(store, 'a', 50);
    for (long output : new long[] {49, 51, 0}) {
      assertFails(
          ErrorCode.CORRUPT_DATA_FILE,
          () -> cache.lease(reads(TestingFiles.named(store, 'a', output)), soon()));
    }
    assertFails(
        ErrorCode.CORRUPT_DATA_FILE,
        () -> cache.lease(reads(TestingFiles.named(store, 'z', 5)), soon()));
    assertThat(TestingFiles.cachedFileNames(root)).isEmpty();
    assertThat(cache.bytes()).isZero();
  }

  @Test
  void shouldFailWaitingRequestsOnClose() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 20);
    DataFile b = TestingFiles.file(store, 'b', 20);
    DataFile c = TestingFiles.file(store, 'c', 20);
    store.gate(true);
    Future<Lease> lease = threads.submit(() -> cache.lease(reads(a, b, c), soon()));
    store.awaitReads(2);

    cache.close();

    assertThatThrownBy(lease::get)
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOf(WeirException.class);
    assertFails(ErrorCode.UNAVAILABLE, () -> cache.lease(reads(a), soon()));
  }

  @Test
  void shouldReuseCompleteFilesOfAKilledProcess() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 50);
    DataFile b = TestingFiles.file(store, 'b', 20);
    Path dead = root.resolve("dead");
    Process process = FetchingProcess.start(root.resolve("store"), dead);
    try {
      // The process reports that it is waiting for file a.
      assertThat(process.inputReader().readLine()).isEqualTo("reading");
    } finally {
      process.destroyForcibly().waitFor();
    }

    try (FileCache next = TestingFiles.cache(store, dead, 100, 2)) {
      assertThat(next.bytes()).isEqualTo(20);
      next.lease(reads(b), soon()).close();
      assertThat(store.reads()).isZero();
      next.lease(reads(a), soon()).close();
      assertThat(store.reads()).isEqualTo(1);
      assertThat(Path.of(next.pathOf(a.location()))).hasContent("a".repeat(50));
      assertThat(Path.of(next.pathOf(b.location()))).hasContent("b".repeat(20));
    }
  }

  @Test
  void shouldRefetchAFileThatIsCorruptOnDisk() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 50);
    Lease lease = cache.lease(reads(a), soon());
    Files.writeString(Path.of(cache.pathOf(a.location())), "a".repeat(49) + "b");

    // A reader that fails on the file requests re-verification.
    assertThat(lease.markSuspect()).isTrue();
    lease.close();
    cache.lease(reads(a), soon()).close();

    assertThat(content(a)).isEqualTo("a".repeat(50));
    assertThat(store.reads()).isEqualTo(2);
    assertThat(cache.bytes()).isEqualTo(50);
  }

  @Test
  void shouldStartEmptyWhenTheIndexIsCorrupt() throws Exception {
    DataFile a = TestingFiles.file(store, 'a', 50);
    cache.lease(reads(a), soon()).close();
    cache.close();
    try (Stream<Path> files = Files.list(TestingFiles.config(root, 1, 1).cacheFolder())) {
      for (Path index : files.filter(file -> !file.toString().endsWith(".parquet")).toList()) {
        Files.write(index, new byte[] {0, 0, 0, 9, 1});
      }
    }

    cache = TestingFiles.cache(store, root, 100, 2);

    assertThat(TestingFiles.cachedFileNames(root)).isEmpty();
    cache.lease(reads(a), soon()).close();
    assertThat(content(a)).isEqualTo("a".repeat(50));
  }
}
