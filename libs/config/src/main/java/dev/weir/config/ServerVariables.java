package dev.weir.config;

import dev.weir.contracts.config.UnknownVariables;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The names of the environment variables of a server process. Uses no configuration library, so
 * that the CLI starts quickly. Stateless.
 */
public final class ServerVariables {
  /** The variables outside {@link ServerConfig}: those of the CLI, launchers and single classes. */
  private static final Set<String> OTHERS =
      Set.of(
          "WEIR_AOT",
          "WEIR_BACKUP_RESULT_FILE",
          "WEIR_HEAP_PERCENT",
          "WEIR_NO_BUILD",
          "WEIR_PORT",
          "WEIR_TOKEN",
          "WEIR_WEB_DRAIN");

  private ServerVariables() {}

  /** Returns a warning for each {@code WEIR_} name that is not a setting. */
  public static List<String> warnings(Set<String> present) {
    Set<String> known = new HashSet<>(OTHERS);
    addNames(ServerConfig.class, "WEIR", known);
    return UnknownVariables.warnings(present, known);
  }

  private static void addNames(Class<?> group, String prefix, Set<String> names) {
    for (Method setting : group.getDeclaredMethods()) {
      String name =
          prefix + "_" + setting.getName().replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT);
      if (ServerConfig.class.equals(setting.getReturnType().getEnclosingClass())) {
        addNames(setting.getReturnType(), name, names);
      } else {
        names.add(name);
      }
    }
  }
}
