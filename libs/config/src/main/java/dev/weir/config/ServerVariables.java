package dev.weir.config;

import dev.weir.contracts.config.UnknownVariables;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
    known.addAll(settings().keySet());
    return UnknownVariables.warnings(present, known);
  }

  /** Returns a warning if {@code WEIR_AOT} has a value without effect, such as {@code false}. */
  public static Optional<String> findAotWarning(Map<String, String> variables) {
    String value = variables.getOrDefault("WEIR_AOT", "");
    return value.matches("|on|off")
        ? Optional.empty()
        : Optional.of(
            "WEIR_AOT is \""
                + value
                + "\", which is ignored; set it to off to disable the startup cache");
  }

  /** Returns the methods of {@link ServerConfig} by the name of their variable. */
  static Map<String, Method> settings() {
    Map<String, Method> settings = new HashMap<>();
    addNames(ServerConfig.class, "WEIR", settings);
    return settings;
  }

  private static void addNames(Class<?> group, String prefix, Map<String, Method> names) {
    for (Method setting : group.getDeclaredMethods()) {
      String name =
          prefix + "_" + setting.getName().replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT);
      if (ServerConfig.class.equals(setting.getReturnType().getEnclosingClass())) {
        addNames(setting.getReturnType(), name, names);
      } else {
        names.put(name, setting);
      }
    }
  }
}
