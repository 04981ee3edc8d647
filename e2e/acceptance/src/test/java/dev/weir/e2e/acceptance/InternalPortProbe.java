package dev.weir.e2e.acceptance;

import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** A port-forward to a pod's internal gRPC port, which bypasses network policies. */
final class InternalPortProbe implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 10;

  private final LocalPortForward forward;

  private InternalPortProbe(LocalPortForward forward) {
    this.forward = forward;
  }

  /** Connects to the first pod of the component. */
  static InternalPortProbe open(
      KubernetesClient client, String namespace, String component, int port) {
    Pod pod =
        client
            .pods()
            .inNamespace(namespace)
            .withLabel("app.kubernetes.io/component", component)
            .list()
            .getItems()
            .getFirst();
    return new InternalPortProbe(client.pods().resource(pod).portForward(port));
  }

  /**
   * Makes a gRPC call without the internal token and returns its status code. The code is
   * UNAVAILABLE if the server rejects the connection.
   */
  Status.Code call(ChannelCredentials credentials, String name) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", forward.getLocalPort(), credentials)
            .overrideAuthority(name)
            .build();
    try {
      var unused =
          MetaServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .getStatus(GetStatusRequest.getDefaultInstance());
      return Status.Code.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    } finally {
      channel.shutdownNow();
    }
  }

  @Override
  public void close() throws IOException {
    forward.close();
  }
}
