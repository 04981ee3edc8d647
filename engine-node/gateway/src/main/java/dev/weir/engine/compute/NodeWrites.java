package dev.weir.engine.compute;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.engine.v1.CallSequence;
import dev.weir.contracts.engine.v1.GatewayRequest;
import dev.weir.contracts.engine.v1.ReserveIdentity;
import dev.weir.contracts.engine.v1.WriteStart;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.WriteCommand;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.Sequences;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.task.wire.ApplyMessages;
import dev.weir.engine.task.wire.WriteMessages;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.apply.ReadBudget;
import dev.weir.engine.write.staging.StagingArea;
import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes writes on a compute node, with the gateway of each write as its catalog. Thread-safe.
 */
public final class NodeWrites implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeWrites.class);

  private final WriteServices services;
  private final UploadDirectory uploads;
  private final Counter writes;

  private NodeWrites(WriteServices services, UploadDirectory uploads, CollectorRegistry metrics) {
    this.services = services;
    this.uploads = uploads;
    this.writes = EngineMetrics.countWrites(metrics);
  }

  /**
   * Opens the node's directories for writes and deletes what an earlier process left there. The
   * files that such a process put in the object store are left for VACUUM, because only the catalog
   * knows whether they were committed.
   *
   * @param sessions must resolve names through {@link GatewayMeta}
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static NodeWrites open(
      EngineConfig config,
      ObjectStore store,
      GatewayCatalog catalog,
      SessionOpener sessions,
      CollectorRegistry metrics) {
    Path scratch = config.stagingFolder().getParent();
    try {
      for (Path abandoned : StagingArea.abandoned(config.stagingFolder())) {
        FileTrees.delete(abandoned);
      }
      UploadDirectory uploads =
          UploadDirectory.open(
              scratch.resolve("uploads"),
              UploadDirectory.BYTES_MAX,
              UploadDirectory.DISK_RESERVE_BYTES);
      WriteServices services =
          WriteServices.open(
              WriteConfig.defaults(scratch),
              store,
              caller -> catalog,
              new TableAccess(new MetaServiceCalls(GatewayMeta.stub())),
              sessions,
              uploads,
              WriteScheduler.DIRECT,
              NodeWrites::reserve);
      return new NodeWrites(services, uploads, metrics);
    } catch (IOException e) {
      throw ScratchDirectory.unusable(scratch, e);
    }
  }

  /**
   * Executes a write on the calling thread.
   *
   * @throws InterruptedException if the write was cancelled
   */
  WriteOutcome run(WriteStart start, GatewayLink link, Progress progress)
      throws InterruptedException {
    QueryContext context = WriteMessages.context(start);
    WriteCommand command =
        (WriteCommand) CommandParser.parse(context.request().sql()).orElseThrow();
    ClusterDefinition cluster = clusterOf(start);
    try (GatewayUploads copies = new GatewayUploads(uploads, link)) {
      start.getUploadsList().forEach(file -> copies.fetch(file, context.caller()));
      WriteOutcome outcome =
          ScopedValue.where(GatewayLink.CURRENT, link)
              .call(
                  () ->
                      SequenceScope.run(
                          (call, rows) -> callSequence(link, call, rows),
                          () ->
                              services
                                  .executor()
                                  .execute(
                                      command, start.getReplace(), cluster, context, progress)));
      writes.inc();
      return outcome;
    } catch (RuntimeException failure) {
      // Iceberg reads manifests lazily, so a storage failure can surface in any step.
      throw StorageFailures.isUnavailable(failure)
          ? StorageFailures.toWeirException(command.descriptor().kind(), failure)
          : failure;
    }
  }

  /**
   * Applies a change set on the calling thread.
   *
   * @param beforeCommit receives the result before each attempt to commit it
   */
  WriteOutcome apply(WriteStart start, GatewayLink link, Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    ChangeSet changes = ApplyMessages.changes(start.getChanges());
    QueryContext context = WriteMessages.context(start);
    WriteOutcome outcome =
        ScopedValue.where(GatewayLink.CURRENT, link)
            .call(
                () ->
                    services
                        .executor()
                        .apply(
                            changes,
                            ReadBudget.UNLIMITED,
                            clusterOf(start),
                            context,
                            beforeCommit));
    writes.inc();
    return outcome;
  }

  private static List<Long> callSequence(GatewayLink link, Sequences.Call call, int rows) {
    CallSequence.Builder request =
        CallSequence.newBuilder()
            .setFunction(call.function())
            .setSequence(call.sequence())
            .setValue(call.value())
            .setCalled(call.called())
            .setRows(rows);
    return link.call(GatewayRequest.newBuilder().setCallSequence(request))
        .getSequenceValues()
        .getValuesList();
  }

  private static long reserve(Caller caller, IdentityCounters.Counter counter, long count) {
    ReserveIdentity.Builder request =
        ReserveIdentity.newBuilder()
            .setTableUuid(counter.tableUuid())
            .setFieldId(counter.fieldId())
            .setStart(counter.start())
            .setIncrement(counter.increment())
            .setCount(count);
    return GatewayLink.CURRENT
        .get()
        .call(GatewayRequest.newBuilder().setReserveIdentity(request))
        .getFirstValue();
  }

  private static @Nullable ClusterDefinition clusterOf(WriteStart start) {
    return start.getTask().hasCluster() ? start.getTask().getCluster() : null;
  }

  @Override
  public void close() {
    try {
      services.close();
    } catch (IOException e) {
      LOG.warn("cannot delete the staging directory of the compute node", e);
    }
  }
}
