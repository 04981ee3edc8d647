package dev.weir.engine.stream;

import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.stream.lease.LeasedTasks;
import dev.weir.engine.stream.meta.MetaRecords;
import java.util.UUID;

/** The services for streams and dynamic tables of one gateway, in both modes. Thread-safe. */
public final class StreamServices implements AutoCloseable {
  private final MetaRecords records;
  private final LeasedTasks tasks;

  /**
   * Creates the services. No task runs before {@link #start}.
   *
   * @param service the identity of background work
   * @param onlyGateway whether no other gateway can be running, so that this process may take over
   *     the leases of its predecessor at once
   */
  public StreamServices(MetaServiceBlockingStub meta, Caller service, boolean onlyGateway) {
    this.records = new MetaRecords(meta, service.tenant());
    this.tasks =
        new LeasedTasks(
            meta,
            onlyGateway ? "standalone" : UUID.randomUUID().toString(),
            LeasedTasks.Timing.DEFAULT);
  }

  /** Starts the background work. Call it once the engine accepts statements. */
  public void start() {
    tasks.start();
  }

  public MetaRecords records() {
    return records;
  }

  public LeasedTasks tasks() {
    return tasks;
  }

  /** Stops the background work. Call it before the engine is closed. */
  @Override
  public void close() {
    tasks.close();
  }
}
