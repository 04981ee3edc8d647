package dev.weir.server.app;

import static dev.weir.contracts.backup.BackupEnvironment.ID;
import static dev.weir.contracts.backup.BackupEnvironment.KEEP;
import static dev.weir.contracts.backup.BackupEnvironment.OWNER;
import static dev.weir.contracts.backup.BackupEnvironment.ROLE_BACKUP;
import static dev.weir.contracts.backup.BackupEnvironment.ROLE_RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.backup.Backup;
import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.BackupReader;
import dev.weir.datadir.backup.BackupRequest;
import dev.weir.datadir.backup.BackupRun;
import dev.weir.datadir.backup.BackupSource;
import dev.weir.datadir.backup.ObjectListing;
import dev.weir.datadir.backup.RestoreRun;
import dev.weir.engine.stream.StreamServices;
import dev.weir.engine.stream.log.StreamLog;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Server;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups and restores of clusters, and between clusters and standalone mode. */
@Timeout(1_200)
class ClusterBackupIT {
  private static final String TOTALS = "SELECT count(*), min(id), max(id) FROM orders";
  private static final BackupRequest KEEP_ALL = new BackupRequest("test", null, null, null);
  private static TestingS3Server s3;

  @TempDir Path temp;

  @BeforeAll
  static void startServer() throws Exception {
    s3 = TestingS3Server.start();
  }

  @AfterAll
  static void stopServer() throws Exception {
    s3.close();
  }

  @Test
  @Tag("long")
  void shouldMoveAWarehouseFromStandaloneModeToAClusterAndBack() throws Exception {
    // Given a backup of standalone mode
    StorageConfig.S3 backups = s3.createBucket("moves", "backups");
    String adaToken;
    List<String> audit;
    try (TestingLocal local = new TestingLocal(temp.resolve("first"))) {
      fill(local);
      adaToken = createToken(local.node().meta(), "ada");
      assertSuccess(backUp(local, backups));
      audit = auditIds(local.node().metadata().database());
    }
    String id;
    try (TestingClusterStores cluster = cluster("prod", 3)) {
      // When it is restored into three members
      BackupResult restored = assertSuccess(cluster.runJob(ROLE_RESTORE, backups));

      // Then the users, the audit log, the rows and the settings of connections are there
      assertThat(authenticate(cluster.meta(), cluster.adminToken()).getAdmin()).isTrue();
      assertThat(authenticate(cluster.meta(), adaToken).getRolesList()).containsExactly("readers");
      assertThat(auditIds(cluster.database())).isNotEmpty().isEqualTo(audit);
      assertThat(cluster.store().head("connections/crm.json")).isPresent();
      assertThat(cluster.run(TOTALS)).isEqualTo("[[97,3,99]]");
      assertThat(cluster.run("SELECT count(*) FROM recent")).isEqualTo("[[10]]");

      // And a repeated Job changes nothing, while another Warehouse's is refused
      cluster.run("INSERT INTO orders VALUES (100)");
      assertThat(cluster.runJob(ROLE_RESTORE, backups)).isEqualTo(restored);
      assertFailure(cluster.runJob(ROLE_RESTORE, backups, OWNER, "prod/other"), "ALREADY_EXISTS");
      assertThat(cluster.run(TOTALS)).isEqualTo("[[98,3,100]]");

      // When the cluster is backed up twice
      Backup first = read(backups, assertSuccess(cluster.runJob(ROLE_BACKUP, backups)).id());
      BackupResult second = assertSuccess(cluster.runJob(ROLE_BACKUP, backups, KEEP, "1"));
      id = second.id();

      // Then restored data files are not copied again, and the second copies no table file
      assertThat(first.files())
          .map(Backup.File::key)
          .containsAnyElementsOf(dataKeys(read(backups, restored.id())));
      assertThat(first.catalog()).isNotEmpty().isEqualTo(read(backups, restored.id()).catalog());
      assertThat(second.filesCopied()).as("the dump, the catalog and the connection").isEqualTo(3);
      // And retention spares the backup of the other source, so a restore must name one
      assertThat(second.backupsRetained()).isEqualTo(1);
      try (BackupLocation location = location(backups)) {
        assertThat(location.ids()).containsExactly(restored.id(), id);
        assertThat(location.check(location.read(restored.id()), new HashSet<>())).isEmpty();
      }
      assertFailure(cluster.runJob(ROLE_RESTORE, backups, OWNER, "prod/other"), "BAD_REQUEST");
    }

    // When the cluster's backup is restored into a directory
    try (TestingLocal local = restoreLocally(backups, id)) {
      assertThat(local.rows(TOTALS)).isEqualTo("[[98,3,100]]");
      assertThat(authenticate(local.node().meta(), adaToken).getName()).isEqualTo("ada");
      assertThat(authenticate(local.node().meta(), local.node().adminToken()).getAdmin()).isTrue();
      assertThat(auditIds(local.node().metadata().database())).containsAll(audit);
    }
  }

  @Test
  @Tag("long")
  void shouldMoveAWarehouseThroughMariaDbWithThePackagedJobs() throws Exception {
    StorageConfig.S3 backups = s3.createBucket("through", "backups");
    List<String> audit;
    try (TestingLocal local = new TestingLocal(temp.resolve("first"))) {
      fill(local);
      assertSuccess(backUp(local, backups));
      audit = auditIds(local.node().metadata().database());
    }

    String id;
    try (TestingMySqlServer mariaDb = TestingMySqlServer.startMariaDb(temp.resolve("mariadb"));
        TestingClusterStores cluster =
            new TestingClusterStores(
                "maria", 1, temp, s3, mariaDb.config(mariaDb.createDatabase()))) {
      assertThat(cluster.startJob(ROLE_RESTORE, backups).waitFor()).as(cluster.lastLog()).isZero();
      assertThat(auditIds(cluster.database())).isNotEmpty().isEqualTo(audit);
      assertThat(cluster.run(TOTALS)).isEqualTo("[[97,3,99]]");
      id = assertSuccess(cluster.runJob(ROLE_BACKUP, backups)).id();
    }

    try (TestingLocal local = restoreLocally(backups, id)) {
      assertThat(auditIds(local.node().metadata().database())).containsAll(audit);
    }
  }

  @Test
  @Tag("long")
  void shouldRestoreStreamedRowsThatWereNotApplied() throws Exception {
    // Given a tombstone, a rejected row, and a backlog
    StorageConfig.S3 backups = s3.createBucket("streams", "");
    String installation;
    try (TestingLocal local = new TestingLocal(temp.resolve("first"))) {
      local.run(
          "CREATE TABLE events (id BIGINT PRIMARY KEY, v BIGINT)"
              + " WITH (version_column = 'v', commit_interval = '1 second')");
      StreamServices streams = local.node().streams();
      TestingLog log = TestingLog.of(streams, local.node().metaNode().catalog("default"), "events");
      log.awaitVisible(log.append("c", 1, "{'id':1,'v':5,'_op':'delete'}", "{'id':'x'}"));
      streams.tasks().close();
      log.append("c", 2, "{'id':1,'v':4}", "{'id':2,'v':1}");
      streams.records().put("test", "a", "{}", MetaRecords.ABSENT);
      installation = streams.records().installationId();
      assertSuccess(backUp(local, backups));
    }

    String id;
    AtomicLong acknowledged = new AtomicLong(2);
    long beforeBackup;
    try (TestingClusterStores cluster = cluster("streaming", 3)) {
      // When it is restored into a bucket
      assertSuccess(cluster.runJob(ROLE_RESTORE, backups));

      // Then the backlog is applied, and the channel and the tombstone still hold
      StreamServices streams = cluster.gateway().streams();
      TestingLog log = TestingLog.of(streams, cluster.catalog(), "events");
      StreamLog.Receipt repeated = log.append("c", 2, "{'id':0,'v':1}");
      assertThat(repeated.duplicate()).isTrue();
      log.awaitVisible(repeated);
      assertThat(cluster.run("FROM events")).isEqualTo("[[2,1]]");
      assertThat(streams.records().list("test")).hasSize(1);
      assertThat(streams.records().installationId()).isNotEqualTo(installation);

      // When the cluster is backed up while rows arrive and the applier trims
      AtomicBoolean stopped = new AtomicBoolean();
      FutureTask<Void> sender =
          new FutureTask<>(
              () -> {
                for (long next = 3; !stopped.get(); next++) {
                  log.append("c", next, "{'id':" + next + ",'v':1}");
                  acknowledged.set(next);
                }
                return null;
              });
      Thread.ofVirtual().start(sender);
      TestingLog.await(() -> acknowledged.get() > 100 || sender.isDone());
      beforeBackup = acknowledged.get();
      id = assertSuccess(cluster.runJob(ROLE_BACKUP, backups)).id();
      stopped.set(true);
      sender.get();
    }

    // Then its restore has exactly the rows up to the channel's offset
    try (TestingLocal local = restoreLocally(backups, id)) {
      TestingLog log =
          TestingLog.of(
              local.node().streams(), local.node().metaNode().catalog("default"), "events");
      StreamLog.Receipt repeated = log.append("c", 2, "{'id':0,'v':1}");
      log.awaitVisible(repeated);
      long last = repeated.channelOffset();
      assertThat(last).isBetween(beforeBackup, acknowledged.get());
      assertThat(local.rows("SELECT count(*), min(id), max(id) FROM events"))
          .isEqualTo("[[%d,2,%d]]".formatted(last - 1, last));
    }
  }

  @Test
  @Tag("long")
  void shouldRestoreFormatOneAfterRefusingADamagedBackupAndUsedStores() throws Exception {
    // Given a backup of format 1, and a later one with a damaged file
    StorageConfig.S3 backups = s3.createBucket("faults", "");
    Backup old;
    Backup damaged;
    try (TestingLocal local = new TestingLocal(temp.resolve("first"))) {
      fill(local);
      old = backUpInFormatOne(local, backups);
      local.run("INSERT INTO orders VALUES (100)");
      damaged = read(backups, backUp(local, backups).id());
    }
    assertThat(old.format()).isEqualTo(1);
    String newFile =
        dataKeys(damaged).stream().filter(key -> !dataKeys(old).contains(key)).findAny().get();
    try (ObjectStore bucket = open(backups)) {
      bucket.put(newFile, new byte[] {1}, PutCondition.NONE);
    }
    try (TestingClusterStores cluster = cluster("used", 1)) {
      // Then the damaged one is refused and leaves nothing
      assertThat(cluster.startJob(ROLE_RESTORE, backups).waitFor())
          .isEqualTo(BackupEnvironment.EXIT_PERMANENT);
      assertFailure(cluster.lastResult(), "CORRUPT_DATA_FILE");
      assertThat(cluster.lastLog()).contains("restoring: backup=" + damaged.id());
      assertThat(ObjectListing.list(cluster.store(), "")).isEmpty();
      assertFailure(cluster.runJob(ROLE_RESTORE, backups, ID, "x"), "RESOURCE_NOT_FOUND");

      // And a bucket or a database that outlived its Warehouse is not overwritten
      cluster.store().put("warehouse/left", new byte[1], PutCondition.NONE);
      assertFailure(cluster.runJob(ROLE_RESTORE, backups, ID, old.id()), "ALREADY_EXISTS");
      assertThat(ObjectListing.list(cluster.store(), "")).containsOnlyKeys("warehouse/left");
      cluster.store().delete(List.of("warehouse/left"));
      update(cluster.database(), "INSERT INTO use_log VALUES ('left', 0, 0)");
      assertFailure(cluster.runJob(ROLE_RESTORE, backups, ID, old.id()), "ALREADY_EXISTS");
      update(cluster.database(), "DELETE FROM use_log");

      assertSuccess(cluster.runJob(ROLE_RESTORE, backups, ID, old.id()));
      assertThat(cluster.run(TOTALS)).isEqualTo("[[97,3,99]]");
      assertThat(auditIds(cluster.database())).isNotEmpty();
    }
    try (TestingLocal local = restoreLocally(backups, old.id())) {
      assertThat(local.rows(TOTALS)).isEqualTo("[[97,3,99]]");
    }
  }

  @Test
  @Tag("long")
  void shouldCloneAHundredBusyTablesAlthoughTheJobsAreKilled(TestReporter reporter)
      throws Exception {
    StorageConfig.S3 backups = s3.createBucket("clones", "");
    try (TestingClusterStores source = cluster("busy", 3);
        ObjectStore bucket = open(backups)) {
      assertSuccess(source.runJob(ROLE_BACKUP, backups));
      for (int i = 0; i < 100; i++) {
        source.run("CREATE TABLE t" + i + " AS SELECT range AS id FROM range(10000)");
        source.run("INSERT INTO t" + i + " VALUES (-1)");
      }
      // Given commits on another member, each of which deletes an old metadata file
      AtomicBoolean stopped = new AtomicBoolean();
      Table hot = source.catalog().loadTable(TableIdentifier.of("default", "t0"));
      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(
              () -> {
                for (int commit = 0; !stopped.get(); commit++) {
                  hot.updateProperties().set("commit", Integer.toString(commit)).commit();
                }
              });
      try {
        killOnceCopying(source.startJob(ROLE_BACKUP, backups), bucket, "files/objects/");
        assertThat(bucket.head("lock")).isPresent();
        assertThat(source.startJob(ROLE_BACKUP, backups).waitFor()).as(source.lastLog()).isZero();
      } finally {
        stopped.set(true);
        writer.join();
      }
    }
    try (TestingClusterStores clone = cluster("killed", 1)) {
      killOnceCopying(clone.startJob(ROLE_RESTORE, backups), clone.store(), "warehouse/");
      assertThat(clone.startJob(ROLE_RESTORE, backups).waitFor()).as(clone.lastLog()).isZero();
      assertThat(clone.lastResult().filesCopied()).isLessThan(clone.lastResult().files() - 2);
      assertHundredTables(clone);
    }
    try (TestingClusterStores clone = cluster("five", 5)) {
      long start = System.nanoTime();
      assertThat(clone.startJob(ROLE_RESTORE, backups).waitFor()).as(clone.lastLog()).isZero();
      Duration duration = Duration.ofNanos(System.nanoTime() - start);
      reporter.publishEntry("restore", clone.lastResult().files() + " files in " + duration);
      assertHundredTables(clone);
    }
  }

  private static void assertHundredTables(TestingClusterStores clone) throws IOException {
    for (int i = 0; i < 100; i++) {
      assertThat(clone.run("SELECT count(*), sum(id) = 49994999 FROM t" + i))
          .isEqualTo("[[10001,true]]");
    }
  }

  private static void killOnceCopying(Process job, ObjectStore target, String prefix)
      throws Exception {
    while (job.isAlive() && target.list(prefix, "", 1).isEmpty()) {
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    assertThat(job.destroyForcibly().waitFor()).as("the exit code of SIGKILL").isEqualTo(137);
  }

  private static void fill(TestingLocal local) throws IOException {
    local.run("CREATE TABLE orders PRIMARY KEY (id) AS SELECT range AS id FROM range(100)");
    local.run("DELETE FROM orders WHERE id < 3");
    local.run("CREATE VIEW recent AS SELECT id FROM orders WHERE id BETWEEN 90 AND 99");
    local.run("CREATE USER ada");
    local.run("CREATE ROLE readers");
    local.run("GRANT ROLE readers TO USER ada");
    byte[] settings = "{\"type\": \"PostgreSQL\"}".getBytes(StandardCharsets.UTF_8);
    local.node().store().put("connections/crm.json", settings, PutCondition.NONE);
  }

  /** Format 1 has the files of H2 instead of a dump. */
  private Backup backUpInFormatOne(TestingLocal local, StorageConfig.S3 to) throws Exception {
    Path h2 = temp.resolve("h2.zip");
    update(local.node().metadata().database(), "BACKUP TO '" + h2 + "'");
    ByteArrayOutputStream merged = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(merged)) {
      copyEntries(Files.readAllBytes(h2), "db/", out);
      copyEntries(snapshotOf(local), "", out);
    }
    Backup both = read(to, backUp(local, to, merged::toByteArray).id());
    List<Backup.File> files =
        both.files().stream().filter(file -> !file.path().equals(Backup.DATABASE_DUMP)).toList();
    String manifest =
        JsonMappers.STRICT.writeValueAsString(
            new Backup(1, both.id(), files, both.source(), null, List.of()));
    String prefix = "backups/" + both.id() + ".";
    try (ObjectStore bucket = open(to)) {
      bucket.delete(
          ObjectListing.list(bucket, "backups/").keySet().stream()
              .filter(key -> key.startsWith(prefix))
              .toList());
      bucket.put(
          prefix + Sha256.hex(manifest).substring(0, 16) + ".json",
          manifest.getBytes(StandardCharsets.UTF_8),
          PutCondition.NONE);
    }
    return read(to, both.id());
  }

  private static void copyEntries(byte[] zip, String prefix, ZipOutputStream out)
      throws IOException {
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        out.putNextEntry(new ZipEntry(prefix + entry.getName()));
        in.transferTo(out);
      }
    }
  }

  private static byte[] snapshotOf(TestingLocal local) {
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    UncheckedIo.run(() -> BackupSnapshotWriter.write(local.node(), zip));
    return zip.toByteArray();
  }

  private static BackupResult backUp(TestingLocal local, StorageConfig.S3 to) throws Exception {
    return backUp(local, to, () -> snapshotOf(local));
  }

  private static BackupResult backUp(
      TestingLocal local, StorageConfig.S3 to, Supplier<byte[]> snapshot) throws Exception {
    BackupSource source =
        new BackupSource() {
          @Override
          public InputStream snapshot() {
            return new ByteArrayInputStream(snapshot.get());
          }

          @Override
          public InputStream open(String key) throws IOException {
            return local.node().store().open(key, 0);
          }
        };
    try (BackupLocation location = location(to)) {
      return new BackupRun(source, location, KEEP_ALL, (files, bytes) -> {}).run();
    }
  }

  private TestingLocal restoreLocally(StorageConfig.S3 backups, String id) throws Exception {
    DataDirectory folder = DataDirectory.at(temp.resolve("restored"));
    try (BackupLocation location = location(backups)) {
      new RestoreRun(new BackupReader(location, location.read(id)), folder, Optional.empty(), null)
          .run((files, bytes) -> {});
    }
    return new TestingLocal(folder.root());
  }

  private TestingClusterStores cluster(String namespace, int members) throws Exception {
    return new TestingClusterStores(namespace, members, temp, s3);
  }

  private static ObjectStore open(StorageConfig.S3 bucket) {
    return S3ObjectStore.open(bucket, TestingS3Server.ENVIRONMENT);
  }

  private static BackupLocation location(StorageConfig.S3 bucket) {
    return new BackupLocation(open(bucket));
  }

  private static Backup read(StorageConfig.S3 backups, String id) throws IOException {
    try (BackupLocation location = location(backups)) {
      return location.read(id);
    }
  }

  private static List<String> dataKeys(Backup backup) {
    return backup.files().stream()
        .filter(file -> file.path().endsWith(".parquet"))
        .map(Backup.File::key)
        .toList();
  }

  private static BackupResult assertSuccess(BackupResult result) {
    assertThat(result.error()).isNull();
    return result;
  }

  private static void assertFailure(BackupResult result, String code) {
    BackupResult.Failure failure = Objects.requireNonNull(result.error(), result.toString());
    assertThat(failure.code()).as(failure.message()).isEqualTo(code);
    assertThat(failure.hint()).isNotBlank();
  }

  private static String createToken(MetaServiceBlockingStub meta, String user) {
    return meta.createToken(
            CreateTokenRequest.newBuilder().setTenant("default").setPrincipal(user).build())
        .getToken();
  }

  private static Principal authenticate(MetaServiceBlockingStub meta, String token) {
    return meta.authenticate(AuthenticateRequest.newBuilder().setToken(token).build());
  }

  private static void update(MetadataDatabase database, String sql) {
    database.transact(connection -> JdbcStatements.update(connection, sql));
  }

  private static List<String> auditIds(MetadataDatabase database) {
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection, "SELECT id FROM audit_log", row -> row.getString(1)))
        .stream()
        .sorted()
        .toList();
  }
}
