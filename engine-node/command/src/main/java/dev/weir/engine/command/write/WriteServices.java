package dev.weir.engine.command.write;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.upload.FilePreview;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.engine.load.FilePreviewer;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.maintenance.OrphanSweep;
import dev.weir.engine.write.maintenance.Vacuum;
import dev.weir.engine.write.staging.StagingArea;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.MetaCounters;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.io.IOException;
import org.apache.iceberg.io.FileIO;

/** Assembles the write path of a process, and owns its staging directory. Thread-safe. */
public final class WriteServices implements AutoCloseable {
  private final WriteConfig config;
  private final ObjectStore store;
  private final StagingArea staging;
  private final TableWriter writer;
  private final TableAccess access;
  private final CatalogProvider catalogs;
  private final SessionOpener sessions;
  private final WriteExecutor executor;
  private final ScheduledWrites scheduled;

  private WriteServices(
      WriteConfig config,
      StagingArea staging,
      ObjectStore store,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      UploadDirectory uploads,
      WriteScheduler scheduler,
      IdentityCounters counters) {
    this.config = config;
    this.store = store;
    this.staging = staging;
    this.catalogs = catalogs;
    this.access = access;
    this.sessions = sessions;
    this.writer =
        new TableWriter(
            new WriteEnginePool(config, sessions::connect), staging, store, sessions, counters);
    this.executor = new WriteExecutor(config, writer, store, catalogs, access, sessions, uploads);
    this.scheduled =
        new ScheduledWrites(executor, new WritePlanner(catalogs, access, uploads), scheduler);
  }

  /**
   * Opens this process's staging directory.
   *
   * @param scheduler admits each write, and may run it in another process
   * @throws IOException if the directory cannot be created
   */
  public static WriteServices open(
      WriteConfig config,
      ObjectStore store,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      UploadDirectory uploads,
      WriteScheduler scheduler)
      throws IOException {
    return open(
        config, store, catalogs, access, sessions, uploads, scheduler, new MetaCounters(access));
  }

  /** Opens the services of a process that cannot reach the counters in the meta service. */
  public static WriteServices open(
      WriteConfig config,
      ObjectStore store,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      UploadDirectory uploads,
      WriteScheduler scheduler,
      IdentityCounters counters)
      throws IOException {
    StagingArea staging = StagingArea.open(config.stagingFolder());
    return new WriteServices(
        config, staging, store, catalogs, access, sessions, uploads, scheduler, counters);
  }

  /**
   * Removes uncommitted files left by crashed processes. Called once after startup.
   *
   * @param service a caller who can see every table of the tenant
   * @return the number of data files removed
   */
  public int sweepOrphans(Caller service) throws IOException {
    return new OrphanSweep(store, catalogs.tables(service), catalogs.namespaces(service))
        .sweep(config.stagingFolder(), config.orphanAgeMillis());
  }

  /**
   * Returns the executor of VACUUM, which deletes orphan files. Files listed in this node's
   * journals of uncommitted writes are not deleted.
   */
  public Vacuum vacuum() {
    return new Vacuum(store, catalogs, access);
  }

  public FileIO io() {
    return new ObjectStoreFileIO(store);
  }

  public TableWriter writer() {
    return writer;
  }

  public WriteExecutor executor() {
    return executor;
  }

  public ScheduledWrites scheduled() {
    return scheduled;
  }

  /** Previews how a file would be loaded. */
  public FilePreview preview(FileUpload request, Upload file) throws InterruptedException {
    try (SessionOpener.Reservation memory = sessions.reserve(file.id(), null)) {
      return new FilePreviewer(writer, catalogs, access).of(request, file);
    }
  }

  @Override
  public void close() throws IOException {
    staging.close();
  }
}
