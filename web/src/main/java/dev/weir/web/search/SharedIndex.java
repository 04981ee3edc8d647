package dev.weir.web.search;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.web.api.catalog.CatalogResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The search index shared by all web servers. A health check runs every few seconds, so that
 * searches do not wait for an unresponsive server. Thread-safe.
 */
public final class SharedIndex implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedIndex.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final String TENANT = "default";

  private final SearchServer server;
  private final SynchronizingIndex index;
  private final PeriodicTask healthChecker;
  private volatile State state = new State(false, "The search server has not been checked yet.");

  /**
   * The health of the search server.
   *
   * @param available whether searches are sent to the server
   * @param detail a human-readable description
   */
  public record State(boolean available, String detail) {
    private static State unavailable(WeirException reason) {
      return new State(
          false,
          reason.getMessage()
              + " Web servers are using their local indexes until the search server recovers.");
    }
  }

  SharedIndex(SearchServer server, SearchSources sources) {
    this.server = server;
    this.index = new SynchronizingIndex(server, sources);
    this.healthChecker =
        PeriodicTask.every("search-watch", CHECK_INTERVAL, this::checkHealth).startNow();
  }

  private void checkHealth() {
    try {
      String product = server.product();
      server.verifyIndex(TENANT);
      updateState(new State(true, product));
    } catch (WeirException e) {
      updateState(State.unavailable(e));
    }
  }

  private void updateState(State now) {
    if (!now.equals(state)) {
      state = now;
      LOG.atLevel(now.available() ? Level.INFO : Level.WARN)
          .log(
              "search server health changed: answers="
                  + now.available()
                  + " detail="
                  + now.detail());
    }
  }

  /** Returns the result of the latest health check. */
  public State state() {
    return state;
  }

  /** Searches the shared index. Returns an empty Optional if the server is unavailable. */
  Optional<List<SearchIndex.Highlighted>> find(SynchronizingIndex.Request request) {
    if (!state.available()) {
      return Optional.empty();
    }
    try {
      return Optional.of(index.find(request));
    } catch (WeirException e) {
      if (e.code() != ErrorCode.UNAVAILABLE) {
        throw e;
      }
      updateState(State.unavailable(e));
      return Optional.empty();
    }
  }

  /**
   * Rebuilds the tenant's shared index; see {@link SearchIndexSynchronizer#rebuild}.
   *
   * @throws WeirException UNAVAILABLE if the search server cannot be reached
   */
  int rebuild(String tenant, CatalogResponse everything) {
    return index.rebuild(tenant, everything);
  }

  @Override
  public void close() {
    healthChecker.close();
    index.close();
  }
}
