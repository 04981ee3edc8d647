package dev.weir.server.cluster;

import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.command.Backlogs;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.dynamic.DynamicTables;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.stream.runner.StreamStatements;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.util.List;

/** The real handlers of streams and dynamic tables, without background work or backlogs. */
final class TestingStreamHandlers implements Backlogs {
  private TestingStreamHandlers() {}

  static CommandDispatcher.StreamHandlers of(
      MetaServiceBlockingStub meta, ObjectStore store, SessionOpener sessions, WriteServices data) {
    MetaRecords records = new MetaRecords(meta, "default");
    return of(
        records,
        new DynamicTables(
            new MetaServiceCalls(meta),
            records,
            TestingQueryRunner.ADMIN,
            new ObjectStoreFileIO(store),
            sessions,
            data,
            (table, cluster) -> {},
            new CollectorRegistry()));
  }

  static CommandDispatcher.StreamHandlers of(MetaRecords records, DynamicTables tables) {
    return new CommandDispatcher.StreamHandlers(
        new TestingStreamHandlers(), new StreamStatements(records, () -> {}), tables.handler());
  }

  @Override
  public List<LogStatus> list() {
    return List.of();
  }

  @Override
  public boolean apply(LogStatus log, Duration timeout) {
    return true;
  }
}
