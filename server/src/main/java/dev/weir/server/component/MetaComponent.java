package dev.weir.server.component;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.MetaRetryPolicy;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.meta.MetaNode;
import dev.weir.meta.raft.RaftStatus;
import dev.weir.storage.ObjectStore;

/** A member of the meta group, and the in-process client of its service. */
public final class MetaComponent implements AutoCloseable {
  private final MetaNode node;
  private final MetaServiceBlockingStub service;

  /**
   * Starts the member.
   *
   * @param config configures either a single-member group without listeners or a networked member
   */
  public MetaComponent(MetaConfig config, ObjectStore store) {
    this.node = MetaNode.start(config, store);
    this.service =
        MetaServiceGrpc.newBlockingStub(node.inProcessChannel())
            .withInterceptors(new MetaRetryPolicy());
  }

  public MetaNode node() {
    return node;
  }

  public MetaServiceBlockingStub service() {
    return service;
  }

  /** Reports readiness. A member that the group has not admitted yet is alive but not ready. */
  public ComponentStatus check() {
    RaftStatus status = node.status();
    if (!status.peerIds().contains(status.nodeId())) {
      return new ComponentStatus(ComponentStatus.META, false, "waiting to join the group");
    }
    return MetaConnection.state(status.leaderId(), status.appliedIndex());
  }

  @Override
  public void close() {
    node.close();
  }
}
