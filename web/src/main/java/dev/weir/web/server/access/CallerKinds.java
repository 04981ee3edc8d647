package dev.weir.web.server.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.ApiHeaders;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Determines the {@link Caller.Kind} of an authenticated HTTP request. A header only claims a kind:
 * a component proves it with the component token, and a reconciler by authenticating as the
 * built-in administrator or a team. Other administrators thus cannot hide their reads from the
 * audit log. Thread-safe.
 */
public final class CallerKinds {
  private final @Nullable ComponentToken components;

  /**
   * @param components null if no component sends HTTP requests to this process
   */
  public CallerKinds(@Nullable ComponentToken components) {
    this.components = components;
  }

  /**
   * @param headers returns the value of a header, or null
   */
  Caller.Kind classify(Caller caller, Function<String, @Nullable String> headers) {
    String token = headers.apply(ComponentToken.HTTP_HEADER);
    if (components != null && token != null && components.matches(token)) {
      return Caller.Kind.COMPONENT;
    }
    return headers.apply(ApiHeaders.RECONCILER) != null && mayReconcile(caller)
        ? Caller.Kind.RECONCILER
        : Caller.Kind.REGULAR;
  }

  private static boolean mayReconcile(Caller caller) {
    return caller.viewer() == null
        && (Teams.isTeam(caller.id())
            || (caller.admin() && caller.id().equals(Ids.BUILT_IN_ADMIN)));
  }
}
