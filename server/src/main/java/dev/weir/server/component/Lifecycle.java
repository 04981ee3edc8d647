package dev.weir.server.component;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the resources of a process in reverse order of registration. Thread-safe. */
public final class Lifecycle implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

  private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();

  /** Registers a resource and returns it. */
  public <T extends AutoCloseable> T add(T resource) {
    started.push(resource);
    return resource;
  }

  /**
   * Registers a resource that is opened on first use and closed according to its registration
   * order. If opening fails, the next use tries again.
   */
  public <T extends AutoCloseable> Supplier<T> addLazily(Supplier<T> opener) {
    return add(new Lazy<>(opener));
  }

  /** Closes all resources. A failure is logged and does not prevent closing the others. */
  @Override
  public void close() {
    for (AutoCloseable resource = started.poll(); resource != null; resource = started.poll()) {
      try {
        resource.close();
      } catch (Exception e) {
        LOG.warn("{} did not stop cleanly", resource.getClass().getSimpleName(), e);
      }
    }
  }

  private static final class Lazy<T extends AutoCloseable> implements Supplier<T>, AutoCloseable {
    private final Supplier<T> opener;
    private @Nullable T opened;
    private boolean closed;

    Lazy(Supplier<T> opener) {
      this.opener = opener;
    }

    @Override
    public synchronized T get() {
      if (opened == null) {
        if (closed) {
          throw new WeirException(
              ErrorCode.UNAVAILABLE, "The server is stopping.", "Try again in a moment.");
        }
        opened = opener.get();
      }
      return opened;
    }

    @Override
    public synchronized void close() throws Exception {
      closed = true;
      if (opened != null) {
        opened.close();
      }
    }
  }
}
