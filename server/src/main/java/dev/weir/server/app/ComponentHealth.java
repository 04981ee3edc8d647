package dev.weir.server.app;

import dev.weir.config.Role;
import dev.weir.config.ServerSettings;
import dev.weir.queue.Coordination;
import dev.weir.server.component.ComponentStatus;
import dev.weir.server.component.ProcessComponents;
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
public class ComponentHealth {
  private static final String SEARCH = "search index";

  private final Role role;
  private final ProcessComponents components;
  private final @Nullable WebNode web;

  @Inject
  ComponentHealth(ServerSettings settings, ProcessComponents components, Instance<WebNode> web) {
    this(settings.role(), components, settings.role().hasWeb() ? web.get() : null);
  }

  ComponentHealth(Role role, ProcessComponents components, @Nullable WebNode web) {
    this.role = role;
    this.components = components;
    this.web = web;
    if (web != null) {
      // The container disposes of beans in no defined order.
      components.metadata().addDependent(web);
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
  List<ComponentStatus> check() {
    List<ComponentStatus> states = new ArrayList<>(components.check());
    if (role.hasJobs()) {
      states.add(components.metadata().checkDatabase());
      components
          .metadata()
          .coordination()
          .backendStatus()
          .map(redis -> new ComponentStatus(redis.name(), redis.available(), redis.detail()))
          .ifPresent(states::add);
    }
    if (web != null) {
      web.search()
          .shared()
          .map(SharedIndex::state)
          .map(state -> new ComponentStatus(SEARCH, state.available(), state.detail()))
          .ifPresent(states::add);
    }
    return states;
  }

  /**
   * Returns whether the component is not ready and this process cannot serve requests without it.
   */
  boolean blocksReadiness(ComponentStatus component) {
    boolean optional =
        component.name().equals(Coordination.BackendStatus.REDIS)
            || component.name().equals(SEARCH)
            || components.servesWithoutMeta() && component.name().equals(ComponentStatus.META);
    return !component.ready() && !optional;
  }
}
