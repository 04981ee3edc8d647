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
      // Close the web component before the metadata DB that it uses. The CDI container disposes of
      // beans in no defined order.
      components.metadata().addDependent(web);
    }
  }

  /**
   * Makes CDI create this bean, and thereby start the components, before the HTTP port opens.
   * Otherwise the first health probe would start them on an event loop thread and block it while
   * the metadata DB opens. If a component fails to start, startup is aborted.
   */
  void onStart(@Observes StartupEvent event) {
    // Intentionally empty: observing the event is enough to create the bean.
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
      web.library()
          .search()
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
