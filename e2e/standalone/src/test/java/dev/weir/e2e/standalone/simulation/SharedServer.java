package dev.weir.e2e.standalone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.e2e.standalone.RunningWeir;
import dev.weir.storage.iceberg.TestingRestCatalog;
import dev.weir.storage.s3.TestingForeignBucket;
import dev.weir.storage.s3.TestingS3Server;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The packaged server and the external servers that all histories share. Thread-safe. */
final class SharedServer implements AutoCloseable {
  /** A way to replace the server's process. */
  enum Restart {
    KILL,
    RESTORE,
    STOP
  }

  final Mailbox mailbox = new Mailbox();
  final TestingRestCatalog foreignCatalog = UncheckedIo.call(TestingRestCatalog::new);
  final TestingForeignBucket foreignBucket;

  private final TestingS3Server s3 = assertDoesNotThrow(TestingS3Server::start);
  private final Path folder;
  private final ReadWriteLock lock = new ReentrantReadWriteLock(true);
  private final List<Restart> restarts = new CopyOnWriteArrayList<>();
  private final AtomicInteger worlds = new AtomicInteger();
  private volatile RunningWeir weir;
  private volatile String adminToken = "";

  SharedServer(Path folder) {
    this.folder = folder;
    foreignBucket = TestingForeignBucket.create(s3);
    weir = inNewDirectory();
  }

  void start() {
    weir.up();
    adminToken = weir.token();
    Resources.declareWarehouse(new Client(this, "admin", adminToken, false, new ArrayList<>()));
  }

  URI url() {
    return URI.create(weir.url());
  }

  int postgresPort() {
    return weir.postgresPort();
  }

  String adminToken() {
    return adminToken;
  }

  String newWorldName() {
    return "w" + worlds.incrementAndGet();
  }

  List<Restart> restarts() {
    return restarts;
  }

  /** Runs requests that no restart interrupts. */
  void use(Runnable requests) {
    lock.readLock().lock();
    try {
      requests.run();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Restarts between the steps of all histories. Backlogs and background work are interrupted. */
  void restart(Restart restart) {
    lock.writeLock().lock();
    try {
      switch (restart) {
        case KILL -> weir.killHard();
        case STOP -> weir.succeed("down");
        case RESTORE -> {
          String backups = folder.resolve("backups" + restarts.size()).toString();
          weir.succeed("backup", backups);
          weir.killHard();
          Path original = weir.data();
          weir = inNewDirectory();
          weir.succeed("restore", backups);
          copyCredentialKey(original, weir.data());
        }
      }
      // The exit code is 1 while a resource is not ready, as a second claim should be.
      RunningWeir.Outcome started = weir.run("up", "--detach");
      assertThat(started.out()).as(started.err()).contains("Weir is ready");
      restarts.add(restart);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** No backup contains the key, so the manual tells users to copy it. */
  private static void copyCredentialKey(Path from, Path to) {
    Path key = Path.of("secrets", CredentialKeyFile.NAME);
    if (Files.exists(from.resolve(key))) {
      UncheckedIo.call(() -> Files.createDirectories(to.resolve(key).getParent()));
      UncheckedIo.call(() -> Files.copy(from.resolve(key), to.resolve(key)));
    }
  }

  private RunningWeir inNewDirectory() {
    return new RunningWeir(folder.resolve("data-" + UUID.randomUUID()))
        .with(
            Map.of(
                "WEIR_MAIL_SERVER",
                mailbox.url(),
                "WEIR_MAIL_FROM",
                "weir@example.com",
                // The process is replaced before the optimizing compiler pays off.
                "JAVA_TOOL_OPTIONS",
                RunningWeir.SHORT_LIVED_JVM));
  }

  @Override
  public void close() {
    try (mailbox;
        foreignCatalog;
        foreignBucket) {
      weir.close();
    } finally {
      assertDoesNotThrow(s3::close);
    }
  }
}
