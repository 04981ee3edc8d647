package dev.weir.contracts.component;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import java.util.concurrent.TimeUnit;

/**
 * Stops gRPC servers and channels. Running calls are cancelled after the timeout, or when the
 * thread is interrupted; the interrupt status is preserved.
 */
public final class GracefulShutdown {
  private GracefulShutdown() {}

  public static void stop(Server server, long timeoutSeconds) {
    server.shutdown();
    try {
      if (!server.awaitTermination(timeoutSeconds, TimeUnit.SECONDS)) {
        server.shutdownNow();
      }
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  public static void stop(ManagedChannel channel, long timeoutSeconds) {
    channel.shutdown();
    try {
      if (!channel.awaitTermination(timeoutSeconds, TimeUnit.SECONDS)) {
        channel.shutdownNow();
      }
    } catch (InterruptedException e) {
      channel.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
