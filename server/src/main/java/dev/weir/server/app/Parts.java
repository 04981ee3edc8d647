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
 * Checks the health of this process's components. The status endpoint and all probes share this
 * class, so that they cannot disagree. Thread-safe.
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
   * Forces creation of this bean, and thus the components, before HTTP opens. Otherwise the first
   * probe would create them on an event loop, blocking it on the metadata DB. A component failure
   * aborts startup.
   */
  void onStart(@Observes StartupEvent event) {
    // The constructor does the work.
  }

  /**
   * Returns one status per component. Never throws: an unresponsive component is reported as not
   * ready.
   */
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

  /**
   * Returns whether the component is not ready and this process cannot serve requests without it.
   */
  boolean isMissed(PartStatus part) {
    boolean dispensable =
        part.name().equals(Coordination.Carrier.REDIS)
            || part.name().equals(SEARCH)
            || parts.servesWithoutMeta() && part.name().equals(PartStatus.META);
    return !part.ready() && !dispensable;
  }
}
