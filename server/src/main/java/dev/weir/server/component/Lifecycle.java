package dev.weir.server.component;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes what a process has started, in reverse order. Thread-safe. */
public final class Lifecycle implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

  private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();

  /** Registers a resource and returns it. */
  public <T extends AutoCloseable> T add(T resource) {
    started.push(resource);
    return resource;
  }

  /**
   * A resource that is opened on first use, and closed at this position of the order. A failed
   * attempt to open it is repeated on the next use.
   */
  public <T extends AutoCloseable> Supplier<T> addLazily(Supplier<T> opener) {
    return add(new Lazy<>(opener));
  }

  /** A resource that fails to close is logged, and the others are still closed. */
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
