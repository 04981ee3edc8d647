package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.TestingDisk;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a node whose disk is full. A write that does not fit fails immediately and atomically, and
 * the node keeps serving queries. Once space is freed, the same statement succeeds without a
 * restart.
 */
@Timeout(300)
class FullDiskIT {
  private static final long MIB = 1L << 20;
  private static final long ROOM = 2_000 * MIB;
  private static final String MANY_ROWS =
      "SELECT range AS id, sha256(range::VARCHAR) AS s FROM range(1000, 1001000)";

  @TempDir Path scratch;

  private TestingDisk disk;
  private TestingLocal node;

  @BeforeEach
  void start() throws IOException {
    disk = TestingDisk.mount(scratch.resolve("disk"), ROOM);
    node = new TestingLocal(disk.folder().resolve("data"));
    node.run("CREATE TABLE t (id BIGINT PRIMARY KEY, s VARCHAR)");
    node.run("INSERT INTO t SELECT range, 'kept' FROM range(1000)");
    // Flush the query history now. Otherwise its background writer changes the used disk space
    // while a test measures it.
    node.node().metadata().flush();
  }

  @AfterEach
  void stop() throws IOException {
    if (node != null) {
      node.close();
    }
    if (disk != null) {
      disk.close();
    }
  }

  @Test
  void shouldRejectAnInsertAtomically() throws IOException {
    disk.leaveFree(20 * MIB);

    assertDiskFull(() -> node.rows("INSERT INTO t " + MANY_ROWS));

    assertNothingHappened();
    disk.leaveFree(ROOM);
    node.run("INSERT INTO t " + MANY_ROWS);
    assertThat(node.rows("SELECT count(*) FROM t")).isEqualTo("[[1001000]]");
  }

  @Test
  @Tag("long")
  void shouldRejectAnUploadAndALoadAtomically() throws IOException {
    Path file = writeRows();
    disk.leaveFree(20 * MIB);
    assertDiskFull(() -> node.upload(file));
    disk.leaveFree(ROOM);
    String upload = node.upload(file);
    disk.leaveFree(2 * MIB);

    assertDiskFull(() -> node.rows("COPY t FROM '" + upload + "'"));

    assertNothingHappened();
    disk.leaveFree(ROOM);
    node.run("COPY t FROM '" + upload + "'");
    assertThat(node.rows("SELECT count(*) FROM t")).isEqualTo("[[1001000]]");
  }

  @Test
  @Tag("long")
  void shouldNotCreateATableFromAQueryThatDoesNotFit() throws IOException {
    disk.leaveFree(20 * MIB);
    String sql = "CREATE TABLE u PRIMARY KEY (id) AS " + MANY_ROWS;

    assertDiskFull(() -> node.rows(sql));

    assertNothingHappened();
    assertThat(node.rows("SHOW TABLES")).doesNotContain("\"u\"");
    disk.leaveFree(ROOM);
    node.run(sql);
    assertThat(node.rows("SELECT count(*) FROM u")).isEqualTo("[[1000000]]");
  }

  @Test
  void shouldRefuseAResultThatDoesNotFit() throws IOException {
    disk.leaveFree(20 * MIB);

    assertDiskFull(() -> node.rows(MANY_ROWS));

    assertNothingHappened();
  }

  @Test
  void shouldServeQueriesWhileFullAndResumeWritesWhenSpaceIsFreed() throws IOException {
    disk.leaveFree(0);

    for (int again = 0; again < 3; again++) {
      assertDiskFull(() -> node.rows("INSERT INTO t VALUES (5000, 'x')"));
      assertDiskFull(() -> node.rows("UPDATE t SET s = 'x'"));
      assertDiskFull(() -> node.rows("CREATE TABLE u (id BIGINT PRIMARY KEY)"));
    }

    assertNothingHappened();
    disk.leaveFree(ROOM);
    FaultReport report = new FaultReport("the disk is full");
    report.startRecovery();
    node.run("INSERT INTO t VALUES (5000, 'x')");
    report.endRecovery();
    node.run("CREATE TABLE u (id BIGINT PRIMARY KEY)");
    assertThat(node.rows("SELECT count(*) FROM t")).isEqualTo("[[1001]]");
    node.close();
    node = new TestingLocal(disk.folder().resolve("data"));
    assertThat(node.rows("SELECT count(*) FROM t")).isEqualTo("[[1001]]");
    report.lostWrites(0, 1_001).print();
  }

  @Test
  void shouldNotLoseTheCatalogToAFullDisk() throws IOException {
    // These statements write only to the Raft log. They must be rejected beforehand, because the
    // log would stop if a write hit the full disk.
    disk.leaveFree(0);

    for (int again = 0; again < 10; again++) {
      assertDiskFull(() -> node.rows("CREATE NAMESPACE full"));
      assertDiskFull(() -> node.rows("DROP TABLE t"));
    }

    assertNothingHappened();
    disk.leaveFree(ROOM);
    node.run("CREATE NAMESPACE again");
    assertThat(node.node().metadata().history().list(TestingQueryRunner.ADMIN, 100))
        .filteredOn(query -> query.sql().equals("DROP TABLE t"))
        .hasSize(10);
    assertThat(node.rows("SHOW NAMESPACES")).contains("again").doesNotContain("full");
  }

  @Test
  void shouldReadTheMetadataDbWhileFullAndRetainAcknowledgedWrites() throws Exception {
    MetadataDatabase database = node.node().metadata().database();
    database.transact(
        connection ->
            JdbcStatements.update(
                connection, "CREATE TABLE note (id VARCHAR PRIMARY KEY, body CLOB)"));
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    for (int round = 0; round < 2; round++) {
      disk.leaveFree(MIB);
      try (ExecutorService threads = Executors.newCachedThreadPool()) {
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
          writers.add(threads.submit(() -> assertDiskFull(() -> fill(database, acknowledged))));
        }
        while (!writers.stream().allMatch(Future::isDone)) {
          assertStored(database, Set.copyOf(acknowledged));
        }
        for (Future<?> writer : writers) {
          writer.get();
        }
      }

      disk.leaveFree(0);
      assertStored(database, acknowledged);
      assertDiskFull(() -> insertNote(database));
      assertThat(node.node().metadata().checkDatabase().ready()).isTrue();
      disk.leaveFree(ROOM);
      acknowledged.add(insertNote(database));
    }

    node.close();
    node = new TestingLocal(disk.folder().resolve("data"));
    assertStored(node.node().metadata().database(), acknowledged);
  }

  private static void fill(MetadataDatabase database, Set<String> acknowledged) {
    for (int i = 0; i < 1_000; i++) {
      acknowledged.add(insertNote(database));
    }
  }

  private static String insertNote(MetadataDatabase database) {
    String id = UUID.randomUUID().toString();
    database.transact(
        connection ->
            JdbcStatements.update(
                connection, "INSERT INTO note VALUES (?, ?)", id, id.repeat(500)));
    return id;
  }

  private static void assertStored(MetadataDatabase database, Set<String> ids) {
    List<String> bodies =
        database.transact(
            connection ->
                JdbcStatements.list(connection, "SELECT body FROM note", row -> row.getString(1)));
    assertThat(ids).allMatch(id -> bodies.contains(id.repeat(500)));
  }

  private static void assertDiskFull(ThrowingCallable statement) {
    WeirException failure = catchThrowableOfType(WeirException.class, statement);
    assertThat(failure).as("failure of the full disk").isNotNull();
    assertThat(failure.code()).as(failure.toString()).isEqualTo(ErrorCode.DISK_FULL);
    assertThat(failure.hint()).isNotBlank();
  }

  private void assertNothingHappened() throws IOException {
    assertThat(node.rows("SELECT count(*), min(s), max(s) FROM t"))
        .isEqualTo("[[1000,\"kept\",\"kept\"]]");
    assertThat(node.orphans()).isEmpty();
    assertThat(node.staged()).isEmpty();
    assertThat(node.spilled()).isEmpty();
  }

  private Path writeRows() throws IOException {
    Path file = scratch.resolve("rows.csv");
    try (BufferedWriter rows = Files.newBufferedWriter(file)) {
      rows.write("id,s\n");
      for (int id = 1_000; id < 1_001_000; id++) {
        rows.write(id + "," + Long.toHexString(id * 0x9E3779B97F4A7C15L) + id + "\n");
      }
    }
    return file;
  }
}
