package dev.weir.engine.compute;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.engine.cache.file.PeerCaches;
import dev.weir.engine.task.wire.NodeChannels;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads data files from the disk caches of the cluster's other nodes. Thread-safe. */
public final class PeerCacheClient implements PeerCaches, AutoCloseable {
  private static final int NODES_MAX = 100;
  private static final Duration CHANNEL_IDLE_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Timeout for a read from another node's cache. Short because the object store has the same files
   * and rarely takes longer than this.
   */
  private static final long READ_TIMEOUT_MILLIS = 500;

  private final ComponentToken token;
  private final @Nullable ComponentTls tls;
  private final Cache<Neighbour, ManagedChannel> channels =
      Caffeine.newBuilder()
          .maximumSize(NODES_MAX)
          .expireAfterAccess(CHANNEL_IDLE_TIMEOUT)
          .executor(Runnable::run)
          .<Neighbour, ManagedChannel>evictionListener((node, channel, cause) -> channel.shutdown())
          .build();

  /**
   * Creates the client.
   *
   * @param token the warehouse's internal token
   * @param tls mutual TLS settings; null for plaintext
   */
  public PeerCacheClient(ComponentToken token, @Nullable ComponentTls tls) {
    this.token = token;
    this.tls = tls;
  }

  @Override
  public byte @Nullable [] read(Neighbour peer, FileRange range) {
    ManagedChannel channel =
        channels.get(
            peer, node -> NodeChannels.open(node.getHost(), node.getPort(), tls, node.getName()));
    try {
      return ComputeServiceGrpc.newBlockingStub(channel)
          .withInterceptors(token.clientInterceptor())
          .withDeadlineAfter(READ_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
          .readFile(range)
          .getBytes()
          .toByteArray();
    } catch (StatusRuntimeException e) {
      // Usually the peer has not cached the range. On any failure the caller reads from the object
      // store.
      return null;
    }
  }

  @Override
  public void close() {
    channels.asMap().values().forEach(ManagedChannel::shutdownNow);
  }
}
