package dev.weir.server.app;

import dev.weir.config.Role;
import dev.weir.config.ServerSettings;
import dev.weir.queue.Coordination;
import dev.weir.server.component.PartStatus;
import dev.weir.server.component.ProcessParts;
import dev.weir.web.WebNode;
import dev.weir.web.search.SharedIndex;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of this process, each of which is asked to do what it is for. One answer for the status
 * page and for every probe, so that they cannot disagree. Thread-safe.
 */
@Singleton
public class Parts {
  private static final String SEARCH = "search index";

  private final Role role;
  private final ProcessParts parts;
  private final @Nullable WebNode web;

  @Inject
  Parts(ServerSettings settings, ProcessParts parts, Instance<WebNode> web) {
    this(settings.role(), parts, settings.role().hasWeb() ? web.get() : null);
  }

  Parts(Role role, ProcessParts parts, @Nullable WebNode web) {
    this.role = role;
    this.parts = parts;
    this.web = web;
    if (web != null) {
      // The container disposes of beans in no defined order.
      parts.metadata().addDependent(web);
    }
  }

  /**
   * Makes this bean, and so the parts, before HTTP is opened: the first probe would make them on an
   * event loop, which then waits for the metadata DB. A part that fails stops the start.
   */
  void onStart(@Observes StartupEvent event) {
    // The constructor has done it.
  }

  /** One entry a part. Never fails: a part that does not answer is not ready. */
  List<PartStatus> check() {
    List<PartStatus> states = new ArrayList<>(parts.check());
    if (role.hasJobs()) {
      states.add(parts.metadata().checkDatabase());
      parts
          .metadata()
          .coordination()
          .carrier()
          .map(redis -> new PartStatus(redis.name(), redis.answers(), redis.detail()))
          .ifPresent(states::add);
    }
    if (web != null) {
      web.search()
          .shared()
          .map(SharedIndex::state)
          .map(state -> new PartStatus(SEARCH, state.answers(), state.detail()))
          .ifPresent(states::add);
    }
    return states;
  }

  /** Whether a part does not work without which this process can answer nobody. */
  boolean isMissed(PartStatus part) {
    boolean dispensable =
        part.name().equals(Coordination.Carrier.REDIS)
            || part.name().equals(SEARCH)
            || parts.servesWithoutMeta() && part.name().equals(PartStatus.META);
    return !part.ready() && !dispensable;
  }
}
