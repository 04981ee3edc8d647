package dev.weir.server.component;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.MetaRetryPolicy;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.meta.MetaNode;
import dev.weir.meta.raft.RaftStatus;
import dev.weir.storage.ObjectStore;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import java.nio.file.Path;
import java.time.Clock;

/** Runs one member of the meta service's Raft group, and provides an in-process client for it. */
public final class MetaComponent implements AutoCloseable {
  private static final MetaRetryPolicy RETRY_POLICY = new MetaRetryPolicy();

  private final MetaNode node;
  private final MetaServiceBlockingStub service;
  private final PeriodicTask probes;

  /**
   * Starts the Raft member.
   *
   * @param config describes either the only member of a group, which opens no ports, or a member
   *     that communicates over the network
   */
  public MetaComponent(MetaConfig config, ObjectStore store, Path secrets) {
    this.node = MetaNode.start(config, store, Clock.systemUTC(), secrets);
    this.service =
        MetaServiceGrpc.newBlockingStub(node.inProcessChannel())
            .withInterceptors(MetaComponent::limitTime);
    this.probes = StoreMonitor.start(store);
  }

  /**
   * Applies the default deadline, except to the two reads that every query makes. They run on the
   * caller's thread, so a deadline could not end them, and its timers would double their cost.
   */
  private static <Q, A> ClientCall<Q, A> limitTime(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return method.equals(MetaServiceGrpc.getAuthenticateMethod())
            || method.equals(MetaServiceGrpc.getResolveMethod())
        ? next.newCall(method, options)
        : RETRY_POLICY.interceptCall(method, options, next);
  }

  public MetaNode node() {
    return node;
  }

  public MetaServiceBlockingStub service() {
    return service;
  }

  /** Reports whether this member is ready. It is not ready until the Raft group has admitted it. */
  public ComponentStatus check() {
    RaftStatus status = node.status();
    if (!status.peerIds().contains(status.nodeId())) {
      return new ComponentStatus(
          ComponentStatus.META, false, "waiting to join the meta service's Raft group");
    }
    if (!status.leaderId().isEmpty() && !node.isBootstrapped()) {
      return new ComponentStatus(ComponentStatus.META, false, "creating the catalog");
    }
    return MetaConnection.state(status.leaderId(), status.appliedIndex());
  }

  @Override
  public void close() {
    probes.close();
    node.close();
  }
}
